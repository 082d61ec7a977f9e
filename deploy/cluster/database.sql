-- Patroni runs this once, when it creates the cluster. docs/set-up/storage.md#postgresql has a role with fewer rights for the notaries.
\set password `printf %s "${ATTESTRY_OWNER_PASSWORD:?}"`
CREATE ROLE attestry_owner LOGIN PASSWORD :'password';
CREATE DATABASE attestry OWNER attestry_owner;
