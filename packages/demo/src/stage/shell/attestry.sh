#!/bin/sh
# attestry, with --server and --data of this demo.
for name in $(env | sed -n 's/^\(ATTESTRY_[A-Z_]*\)=.*/\1/p'); do unset "$name"; done
export ATTESTRY_SERVER=@SERVER@ ATTESTRY_DATA=@FOLDER@
exec @PROGRAM@ "$@"
