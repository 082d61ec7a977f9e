#!/bin/sh
# Fetches the portal's certificate. The notary notices a new one.
@RELEASE@
install_certificate
