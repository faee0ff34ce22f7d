"""Validates stored records. Generated from the types in src/compiler/record by `npm run generate`."""

from . import fields

FORMATS = {"service": 2, "bundle": 3}

# fmt: off
read_server_address = fields.object_of({
    "host": fields.read_string,
    "ports": fields.read_string,
    "others": fields.read_string,
    "client": fields.read_string,
}, required=["host", "ports"])

read_record_text = fields.string_or({
    "secret": fields.read_secret,
})

read_parts = fields.object_of({
    "parts": fields.map_of(fields.read_string),
}, required=["parts"])

read_server_list_login = fields.string_or({
    "secret": fields.read_secret,
})

read_server_list = fields.object_of({
    "servers": fields.list_of(fields.read_string),
    "path": fields.read_string,
    "login": read_server_list_login,
}, required=["servers"])

read_record_value = fields.string_or({
    "host": read_server_address,
    "list": fields.list_of(read_record_text),
    "parts": read_parts,
    "secret": fields.read_secret,
    "servers": read_server_list,
})

read_peer_credentials = fields.object_of({
    "presents": read_record_text,
    "accepts": fields.list_of(read_record_text),
}, required=["presents", "accepts"])

read_predecessor_kind = fields.one_of("container", "process", "runit", "service", "supervisor")

read_predecessor = fields.object_of({
    "kind": read_predecessor_kind,
    "name": fields.read_string,
    "image": fields.read_string,
    "entryPoint": fields.read_string,
    "configuration": fields.read_string,
    "bootFiles": fields.list_of(fields.read_string),
}, required=["kind"])

read_client_record = fields.object_of({
    "name": fields.required_string,
    "product": fields.read_string,
    "ensemble": fields.required_string,
    "aliasedServers": fields.list_of(fields.read_string),
    "servers": fields.list_of(fields.read_string),
    "path": fields.read_string,
    "tls": fields.read_boolean,
    "tlsVersions": fields.list_of(fields.read_string),
    "user": fields.read_string,
    "timeout": fields.read_integer,
    "maxBuffer": fields.read_integer,
}, required=["name", "ensemble", "servers", "path", "tls"])

read_service_record = fields.object_of({
    "name": fields.required_string,
    "program": fields.required_string,
    "role": fields.read_string,
    "instance": fields.read_string,
    "release": fields.read_string,
    "packaging": fields.read_string,
    "init": fields.read_string,
    "user": fields.read_string,
    "id": fields.read_integer,
    "switchedOff": fields.read_string,
    "limits": fields.map_of(fields.read_string),
    "options": fields.map_of(read_record_value),
    "environment": fields.map_of(read_record_text),
    "launch": fields.map_of(fields.read_string),
    "jvm": fields.list_of(read_record_text),
    "peerCredentials": read_peer_credentials,
    "ca": fields.read_string,
    "files": fields.read_string,
    "predecessor": read_predecessor,
    "clients": fields.list_of(read_client_record),
    "access": fields.map_of(fields.map_of(read_record_text)),
    "ensembles": fields.map_of(fields.read_string),
    "aliasedServers": fields.list_of(fields.read_string),
    "consents": fields.list_of(fields.read_string),
    "references": fields.map_of(fields.read_string),
    "joined": fields.read_integer,
}, required=["name", "program"])

read_bundle_record = fields.object_of({
    "name": fields.required_string,
    "service": fields.read_string,
    "settings": fields.map_of(read_record_text),
    "files": fields.read_string,
}, required=["name"])

read_line_format = fields.object_of({
    "format": fields.read_positive,
}, required=[])

read_line_fields = fields.object_of({
    "node": fields.required_string,
    "address": fields.read_string,
    "os": fields.read_string,
    "unreached": fields.read_date,
    "cluster": fields.read_string,
    "ended": fields.read_date,
    "seen": fields.read_string,
}, required=["node"])

read_ended_service = fields.object_of({
    "name": fields.required_string,
    "instance": fields.read_string,
}, required=["name"])
