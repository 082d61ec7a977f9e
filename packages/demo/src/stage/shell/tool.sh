#!/bin/sh
# One of the tour's tools. Run it without arguments to see how it is used.
exec @TOOL@ "$@"
