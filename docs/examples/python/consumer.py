"""Reads purchases as a member of a group, until Ctrl-C or SIGTERM."""

import os
import signal
import sys
import threading

from confluent_kafka import Consumer, KafkaException

BOOTSTRAP = os.environ.get("TIDEMARK_BOOTSTRAP", "127.0.0.1:19092,127.0.0.1:29092,127.0.0.1:39092")

consumer = Consumer({
    "bootstrap.servers": BOOTSTRAP,
    # Consumers with the same id divide the partitions among themselves.
    "group.id": "billing-python",
    # A new group starts at the oldest record. By default it would skip all existing ones.
    "auto.offset.reset": "earliest",
    # The loop commits after processing, so a crash may repeat records, but skips none.
    "enable.auto.commit": False,
    # Leaves out the records of aborted transactions.
    "isolation.level": "read_committed",
})


def process(record):
    key, value = ((part or b"").decode() for part in (record.key(), record.value()))
    print(f"read partition {record.partition()} offset {record.offset()}: {key} {value}", flush=True)


def commit(record):
    try:
        consumer.commit(record, asynchronous=False)
    except KafkaException as error:
        # This happens in a rebalance. The partition's next owner repeats the record.
        print(f"Failed to commit: {error}", file=sys.stderr)


# A signal only ends the loop, so that the current record is still processed and committed.
stopping = threading.Event()
for number in (signal.SIGINT, signal.SIGTERM):
    signal.signal(number, lambda *_: stopping.set())

try:
    consumer.subscribe(["purchases"])
    while not stopping.is_set():
        record = consumer.poll(1)
        if record is None:
            continue
        if not record.error():
            process(record)
            commit(record)
        elif record.error().fatal():
            raise KafkaException(record.error())
        else:
            # The library keeps trying after all other errors.
            print(f"Failed to read: {record.error()}", file=sys.stderr)
finally:
    # Leaves the group, so that other members take over without waiting for a timeout.
    consumer.close()
