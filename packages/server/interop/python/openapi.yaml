# Settings of openapi-python-client, which knows bytes by one media type only.
content_type_overrides:
  application/atom+xml: application/octet-stream
  application/cbor: application/octet-stream
  application/concise-problem-details+cbor: application/octet-stream
  application/cose: application/octet-stream
  application/gzip: application/octet-stream
  application/offset+octet-stream: application/octet-stream
  application/pdf: application/octet-stream
  application/pem-certificate-chain: application/octet-stream
  application/timestamp-query: application/octet-stream
  application/timestamp-reply: application/octet-stream
post_hooks: []
