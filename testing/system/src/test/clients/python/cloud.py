"""The librdkafka clients of scripts/bench cloud; README.md beside this folder specifies them."""

import os
import sys
import threading

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, Producer, TopicPartition


def relay(bootstrap, topic):
    def delivered(error, message):
        if not error:
            print(message.key().hex(), flush=True)

    def poll():
        while True:
            producer.poll(1)

    producer = Producer({"bootstrap.servers": bootstrap, "on_delivery": delivered, "log_level": 0})
    threading.Thread(target=poll, daemon=True).start()
    for line in sys.stdin:
        partition, key, value_bytes = line.split()
        producer.produce(topic, bytes(int(value_bytes)), bytes.fromhex(key), int(partition))


def read(bootstrap, topic, *partitions):
    # With a full queue the library pauses for a second, which would limit the rate.
    consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": "backfill", "enable.auto.commit": False,
                         "enable.partition.eof": True, "queued.max.messages.kbytes": 1 << 20})
    unfinished = set(map(int, partitions))
    consumer.assign([TopicPartition(topic, each, OFFSET_BEGINNING) for each in unfinished])
    records = 0
    while unfinished:
        message = consumer.poll()
        if not message.error():
            records += 1
        elif message.error().code() == KafkaError._PARTITION_EOF:
            unfinished.discard(message.partition())
    print(records, flush=True)


if __name__ == "__main__":
    {"relay": relay, "read": read}[sys.argv[1]](*sys.argv[2:])
    # An orderly close would wait for nodes that may not answer.
    os._exit(0)
