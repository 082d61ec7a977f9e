#!/bin/sh
# Fetches the portal's certificate. The notary notices a new one.
@SECRETS@
tls=$(secret tls)
printf '%s\n' "$tls" > /run/notary/tls.new
chown 1000:1000 /run/notary/tls.new
cmp -s /run/notary/tls.new /run/notary/tls.pem || mv /run/notary/tls.new /run/notary/tls.pem
