"""Writes six purchases, and fails unless the cluster has acknowledged all of them."""

import json
import os
import sys

from confluent_kafka import Producer

BOOTSTRAP = os.environ.get("TIDEMARK_BOOTSTRAP", "127.0.0.1:19092,127.0.0.1:29092,127.0.0.1:39092")
CUSTOMERS = ["ann", "bob", "joe", "ann", "bob", "ann"]

producer = Producer({
    "bootstrap.servers": BOOTSTRAP,
    # Waits for all in-sync replicas, so that a change of leader loses nothing.
    "acks": "all",
    # Lets the broker recognize a retry, so that records are neither doubled nor reordered.
    "enable.idempotence": True,
    # Retries for this long, which outlasts a failover, and then reports the error.
    "delivery.timeout.ms": 120000,
    # Hashes keys as the Java client does, so that both send a key to the same partition.
    "partitioner": "murmur2_random",
})
errors = []


def on_delivery(error, record):
    """produce() only buffers a record. If it fails later, the error arrives here."""
    if error:
        errors.append(error)
    else:
        print(f"wrote partition {record.partition()} offset {record.offset()}")


def send(key, value):
    while True:
        try:
            producer.produce("purchases", key=key, value=value, on_delivery=on_delivery)
            return
        except BufferError:
            # The buffer is full. Polling waits for acknowledgements, which make room.
            producer.poll(1)


for number, customer in enumerate(CUSTOMERS, start=1):
    # The key keeps the purchases of a customer in one partition, and so in order.
    send(customer, json.dumps({"amount": 10 * number}, separators=(",", ":")))
    # Runs the callbacks of the sends that have ended.
    producer.poll(0)

# Records that are still in the buffer would be lost at the exit.
producer.flush()
if errors:
    sys.exit(f"Failed to write {len(errors)} records: {errors[0]}")
