"""Floods a topic with librdkafka or kafka-python on their defaults; README.md beside this folder says how."""

import collections
import mmap
import struct
import sys
import time

UNSENT, WAITING, ACKNOWLEDGED, FAILED = range(4)
KEY = struct.Struct(">ii")
RECORDS_PER_TURN = 32
IDLE_S = 0.001


class Writer:
    def __init__(self, topic, ledger):
        self.topic = topic
        self.ledger = ledger
        # An element for each record without an answer. Unlike a number, two threads can change it.
        self.waiting = collections.deque()

    def write(self, number, key, value):
        """Returns False if the library's buffer is full."""
        self.ledger[number] = WAITING
        self.waiting.append(None)
        try:
            self.send(number, key, value)
            return True
        except BufferError:
            self.settle(number, UNSENT)
            return False

    def settle(self, number, state):
        self.ledger[number] = state
        self.waiting.pop()


class Librdkafka(Writer):
    def connect(self, bootstrap):
        from confluent_kafka import KafkaException, Producer
        self.producer = Producer({"bootstrap.servers": bootstrap, "on_delivery": self.delivered})
        try:
            self.producer.list_topics(self.topic, timeout=1)
        except KafkaException as error:
            print("no metadata yet, so the first records wait for it:", error, file=sys.stderr)

    def send(self, _number, key, value):
        self.producer.produce(self.topic, value, key)

    def delivered(self, error, message):
        self.settle(KEY.unpack(message.key())[1], FAILED if error else ACKNOWLEDGED)

    def poll(self):
        self.producer.poll(0)

    def close(self):
        del self.producer


class KafkaPython(Writer):
    def connect(self, bootstrap):
        from kafka import KafkaProducer
        # By default the library takes a server that is slow to answer its first request for an old one.
        self.producer = KafkaProducer(bootstrap_servers=bootstrap, api_version_auto_timeout_ms=60_000)
        self.producer.partitions_for(self.topic)

    def send(self, number, key, value):
        result = self.producer.send(self.topic, value, key)
        result.add_both(lambda outcome: self.settle_once(number, outcome))

    def settle_once(self, number, outcome):
        if self.ledger[number] == WAITING:
            self.settle(number, FAILED if isinstance(outcome, Exception) else ACKNOWLEDGED)

    def poll(self):
        """The library's own thread runs the callbacks."""

    def close(self):
        self.producer.close()


def send_all(writers, flood, value, records, window, end):
    number = 0
    while number < records and time.monotonic() < end:
        before = number
        for writer in writers:
            writer.poll()
            for _ in range(min(RECORDS_PER_TURN, window - len(writer.waiting), records - number)):
                if not writer.write(number, KEY.pack(flood, number), value):
                    break
                number += 1
        if number == before:
            time.sleep(IDLE_S)


def run(library, bootstrap, ledger, line):
    topic, *numbers = line.split()
    flood, count, record_bytes, records, window, duration_ms = map(int, numbers)
    writers = [library(topic, ledger) for _ in range(count)]
    for writer in writers:
        writer.connect(bootstrap)
    print("started", flush=True)
    send_all(writers, flood, bytes(record_bytes), records, window, time.monotonic() + duration_ms / 1000)
    print("sent", flush=True)
    while any(writer.waiting for writer in writers):
        time.sleep(5 * IDLE_S)
        for writer in writers:
            writer.poll()
    print("answered", flush=True)
    for writer in writers:
        writer.close()


def main(name, bootstrap, ledger_file):
    library = {"librdkafka": Librdkafka, "kafka-python": KafkaPython}[name]
    for line in sys.stdin:
        with open(ledger_file, "r+b") as file, mmap.mmap(file.fileno(), 0) as ledger:
            run(library, bootstrap, ledger, line)


if __name__ == "__main__":
    main(*sys.argv[1:])
