"""Reads and writes the topics of a Holdfast cluster from Python: copy it, and the three programs beside it are examples of
its use. Needs Debian's python3-confluent-kafka and python3-avro.

A value is 0x00, the id of its schema in four bytes (big-endian), and Avro. What is read here is plain Python: a record is
a dictionary of its fields, and where several records could stand it says which one does, as {"StartGuest": {...}}.
docs/topics.md says what is on which topic, docs/asyncapi.yaml what every field means.
"""

import argparse
import datetime
import getpass
import hashlib
import io
import json
import sys
import time
import urllib.error
import urllib.request
import uuid
from typing import NamedTuple

import avro.io
import avro.schema
from confluent_kafka import Consumer, KafkaException, OFFSET_BEGINNING, Producer, TopicPartition

# Ids with this bit are derived from the schema's content; no registry counts that far.
DERIVED = 1 << 30
PATIENCE_S = 30
LEADER_CHANGES = ("NOT_LEADER_FOR_PARTITION", "LEADER_NOT_AVAILABLE", "OFFSET_NOT_AVAILABLE")


class Record(NamedTuple):
    """What stands on a topic. Without a value it removes what its key names, and has no summary and no body."""

    topic: str
    offset: int
    key: str  # empty if it has none
    headers: dict  # text by name
    schema_id: int
    summary: str  # the record in one line
    body: dict  # one entry: the name of the record, and its fields


class Unreadable(Exception):
    """What stands there is none of Holdfast's, or of a newer release than any node that was asked."""


class Log:
    """One cluster's topics. For one thread."""

    def __init__(self, brokers, node, registry=None, login=None):
        """brokers: host:port of one or more; node: base URL of a node's HTTP port; registry: of the cluster's, if any;
        login: what login() gives, for a cluster with access control."""
        self.client = {"bootstrap.servers": brokers, **(login or {})}
        self.schemas = Schemas(node, registry)

    def end(self, topic):
        """The offset that the next record of the topic gets."""
        last = time.monotonic() + PATIENCE_S
        while True:
            consumer = self._consumer()
            try:
                return consumer.get_watermark_offsets(TopicPartition(topic, 0), timeout=PATIENCE_S)[1]
            except KafkaException as failed:
                # The cluster moves its leaders, and librdkafka does not follow them for this call.
                if failed.args[0].name() not in LEADER_CHANGES or time.monotonic() > last:
                    raise
                time.sleep(0.2)
            finally:
                consumer.close()

    def read(self, topic, offset=OFFSET_BEGINNING, to_end=False, within=None):
        """Records as they come, of committed transactions only; up to the end the topic has now, or for so many seconds."""
        # Where records come all the time, Kafka never says that this is the end. Where they do not, it says so even if the
        # last place is taken by something that is no record, the mark of a transaction.
        end = self.end(topic) if to_end else None
        consumer = self._consumer()
        try:
            consumer.assign([TopicPartition(topic, 0, offset)])
            last = time.monotonic() + within if within else None
            while last is None or time.monotonic() < last:
                message = consumer.poll(0.2)
                if message is None:
                    continue
                if message.error():
                    if message.error().name() != "_PARTITION_EOF":
                        raise KafkaException(message.error())
                    if to_end:
                        return
                    continue
                if to_end and message.offset() >= end:
                    return
                try:
                    yield self._record(message)
                except Unreadable as foreign:
                    # Anybody can write anything. The cluster puts it aside, see dead.letters, and goes on; so must readers.
                    print(f"{topic}@{message.offset()}: {foreign}", file=sys.stderr)
                if to_end and message.offset() == end - 1:
                    return
        finally:
            consumer.close()

    def write(self, topic, key, kind, summary, fields):
        """Writes a record and returns its offset once the cluster has it on two disks; raises KafkaException otherwise."""
        written = []
        producer = Producer({
            **self.client,
            "acks": "all",
            "enable.idempotence": True,
            "delivery.timeout.ms": PATIENCE_S * 1000,
        })
        producer.produce(
            topic, partition=0, key=key.encode(), value=self.schemas.encode(topic, summary, {kind: fields}),
            headers=cloud_event(kind, key), on_delivery=lambda *outcome: written.append(outcome))
        producer.flush(PATIENCE_S + 5)
        error, message = written[0]
        if error:
            raise KafkaException(error)
        return message.offset()

    def ask(self, request, guest, who, why):
        """Writes a command about a guest; returns its id and the offset of cluster.events behind which its answer comes.

        The key names what the command is about. A command with an id that was answered before is ignored: sent twice
        because nobody knows whether it arrived, it is done once."""
        command_id = str(uuid.uuid4())
        before = self.end("cluster.events")
        self.write("operator.commands", guest, "OperatorCommand", f"{who} asks {request} {guest}: {why}", {
            "id": command_id, "who": who, "why": why, "at": now(), "request": {request: {"guest": guest}}})
        return command_id, before

    def answer(self, command_id, offset, within=PATIENCE_S):
        """What the cluster answers to a command, from that offset of cluster.events on; None if it does not in time."""
        for record in self.read("cluster.events", offset, within=within):
            answer = (record.body or {}).get("Decision", {}).get("event", {}).get("CommandAnswered")
            if answer and answer["commandId"] == command_id:
                return answer
        return None

    def _consumer(self):
        # Kafka wants a group's name. No group is joined and no offset kept: the cluster does not learn of a reader.
        return Consumer({
            **self.client,
            "group.id": "example",
            "enable.auto.commit": False,
            "enable.partition.eof": True,
            "isolation.level": "read_committed",
        })

    def _record(self, message):
        key = text(message.key())
        headers = {name: text(value) for name, value in message.headers() or []}
        if message.value() is None:
            return Record(message.topic(), message.offset(), key, headers, None, None, None)
        schema_id, value = self.schemas.decode(message.value())
        return Record(message.topic(), message.offset(), key, headers, schema_id, value["summary"], value["body"])


class Schemas:
    """Schemas by their ids, each asked for once."""

    def __init__(self, node, registry=None):
        # Every node knows every id in force, so no registry is needed. One record in a cluster with a registry has an id
        # that only nodes know: the one that says which ids the registry gave.
        self.node = node
        self.places = [registry, node] if registry else [node]
        self.known = {}

    def decode(self, value):
        """Id of the schema, and what the value says; raises Unreadable if the bytes are none of Holdfast's."""
        if len(value) < 5 or value[0] != 0:
            raise Unreadable(f"no value of Holdfast: {value[:24].hex()}")
        schema_id = int.from_bytes(value[1:5], "big")
        schema = self.by_id(schema_id)
        try:
            return schema_id, NamingReader(schema).read(avro.io.BinaryDecoder(io.BytesIO(value[5:])))
        except Exception as error:
            # Whatever Avro stumbles over, it stumbles over these bytes.
            raise Unreadable(f"no {schema.name}: {error}") from error

    def encode(self, topic, summary, body):
        """A value in the newest schema that the nodes know. A registry may know newer ones, which they could not read."""
        latest = json.loads(fetch(f"{self.node}/subjects/{topic}-value/versions/latest"))
        out = io.BytesIO()
        out.write(b"\0" + latest["id"].to_bytes(4, "big"))
        schema = avro.schema.parse(latest["schema"])
        NamedWriter(schema).write_data(schema, {"summary": summary, "body": body}, avro.io.BinaryEncoder(out))
        return out.getvalue()

    def by_id(self, schema_id):
        if schema_id not in self.known:
            self.known[schema_id] = self._asked(schema_id)
        return self.known[schema_id]

    def _asked(self, schema_id):
        for place in self.places:
            try:
                schema = json.loads(fetch(f"{place}/schemas/ids/{schema_id}"))["schema"]
            except urllib.error.HTTPError as error:
                if error.code == 404:
                    continue
                raise
            if schema_id & DERIVED and derived_id(schema) != schema_id:
                raise ValueError(f"{place} has another schema under {schema_id}")
            return avro.schema.parse(schema)
        raise Unreadable(f"nobody knows schema {schema_id}: {', '.join(self.places)}")


class NamingReader(avro.io.DatumReader):
    """Says which record stands where several could; Avro's own reader does not, and some have the same fields."""

    def __init__(self, schema):
        super().__init__(schema, schema)

    def read_union(self, writers_schema, readers_schema, decoder):
        branch = writers_schema.schemas[decoder.read_long()]
        value = self.read_data(branch, branch, decoder)
        return {branch.name: value} if is_named(writers_schema, branch) else value


class NamedWriter(avro.io.DatumWriter):
    """Takes what NamingReader gives. A field that is left out gets its default, so that a program outlives new fields."""

    def write_union(self, writers_schema, datum, encoder):
        for index, branch in enumerate(writers_schema.schemas):
            named = is_named(writers_schema, branch)
            fits = isinstance(datum, dict) and list(datum) == [branch.name] if named else avro.io.validate(branch, datum)
            if fits:
                encoder.write_long(index)
                self.write_data(branch, datum[branch.name] if named else datum, encoder)
                return
        raise ValueError(f"{datum} is none of {[branch.name for branch in writers_schema.schemas]}")

    def write_record(self, writers_schema, datum, encoder):
        unknown = set(datum) - {field.name for field in writers_schema.fields}
        if unknown:
            raise ValueError(f"{writers_schema.name} has no {sorted(unknown)}")
        for field in writers_schema.fields:
            value = datum[field.name] if field.name in datum or not field.has_default else field.default
            self.write_data(field.type, value, encoder)


def is_named(union, branch):
    """Whether several records could stand there, now or in a later release: all but a record or nothing."""
    return branch.type == "record" and [each.type for each in union.schemas] != ["null", "record"]


def cloud_event(kind, key):
    """Headers of a record. Nothing in Holdfast decides by them; they are for whoever routes and reads."""
    return [
        ("ce_specversion", b"1.0"),
        ("ce_id", str(uuid.uuid4()).encode()),
        ("ce_type", f"dev.holdfast.{kind}".encode()),
        ("ce_source", b"/example/python"),
        ("ce_time", now().isoformat().replace("+00:00", "Z").encode()),
        ("ce_subject", key.encode()),
        ("content-type", b"application/avro"),
    ]


def derived_id(schema):
    """The id of a schema in a cluster without a registry: 30 bits of the SHA-256 of Avro's Parsing Canonical Form."""
    form = json.dumps(canonical(json.loads(schema), ""), separators=(",", ":"), ensure_ascii=False)
    return int.from_bytes(hashlib.sha256(form.encode()).digest()[:4], "big") & (DERIVED - 1) | DERIVED


def canonical(schema, namespace):
    # python3-avro has this form too, but leaves logical types in it.
    if isinstance(schema, list):
        return [canonical(branch, namespace) for branch in schema]
    if isinstance(schema, str):
        return schema if "." in schema or schema in avro.schema.PRIMITIVE_TYPES else f"{namespace}.{schema}"
    kind = schema["type"]
    if kind in ("array", "map"):
        of = "items" if kind == "array" else "values"
        return {"type": kind, of: canonical(schema[of], namespace)}
    if kind not in ("record", "enum", "fixed"):
        return canonical(kind, namespace)
    namespace = schema.get("namespace", namespace)
    form = {"name": f"{namespace}.{schema['name']}", "type": kind}
    if kind == "record":
        form["fields"] = [
            {"name": field["name"], "type": canonical(field["type"], namespace)} for field in schema["fields"]]
    elif kind == "enum":
        form["symbols"] = schema["symbols"]
    else:
        form["size"] = schema["size"]
    return form


def text(value):
    return (value or b"").decode(errors="backslashreplace")


def now():
    return datetime.datetime.now(datetime.timezone.utc)


def fetch(url):
    with urllib.request.urlopen(url, timeout=10) as answer:
        return answer.read()


def arguments(description):
    """Arguments that every program needs."""
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("--brokers", default="a.holdfast:19092,b.holdfast:19092,c.holdfast:19092", help="host:port,…")
    parser.add_argument("--node", default="http://a.holdfast:19095", help="base URL of any node's HTTP port")
    parser.add_argument("--registry", help="base URL of the cluster's schema registry, if it has one")
    parser.add_argument("--authority", help="authority.pem of a cluster with access control: whom to trust")
    parser.add_argument("--certificate", help="key and certificate of a user there, as 'holdfast security certificate' makes")
    parser.add_argument("--user", help="or its name and password, at port 19096: needs librdkafka 2.6.1 or newer")
    parser.add_argument("--password-file", help="holds nothing but that user's password")
    return parser


def asking_arguments(description):
    """The same for a program that asks for something: the log keeps who did, and why."""
    parser = arguments(description)
    parser.add_argument("--who", default=getpass.getuser())
    parser.add_argument("--why", default="")
    return parser


def login(options):
    """How a client proves who it is, over TLS: by a certificate, or by name and password."""
    if options.certificate:
        return {
            "security.protocol": "SSL",
            "ssl.ca.location": options.authority,
            "ssl.certificate.location": options.certificate,
            "ssl.key.location": options.certificate,
        }
    if not options.user:
        return None
    with open(options.password_file, encoding="utf-8") as file:
        return {
            "security.protocol": "SASL_SSL",
            "ssl.ca.location": options.authority,
            "sasl.mechanism": "SCRAM-SHA-512",
            "sasl.username": options.user,
            "sasl.password": file.read().strip(),
        }


def log(options):
    return Log(options.brokers, options.node, options.registry, login(options))


def told(answer):
    """Prints an answer; returns the status with which a program ends."""
    if answer is None:
        print("no answer yet: the request stands on the log and is answered once the cluster decides again")
        return 2
    print(answer["answer"])
    return 0 if answer["accepted"] else 1
