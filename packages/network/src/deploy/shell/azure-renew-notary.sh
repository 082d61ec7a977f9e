#!/bin/sh
# Fetches the portal's certificate. The notary notices a new one.
. /etc/notary-releases/current/functions
install_certificate
