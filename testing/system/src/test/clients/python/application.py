"""An application of the rehearsal with librdkafka or kafka-python; README.md beside this folder specifies it."""

import functools
import itertools
import os
import sys
import threading
import time

INTERVAL_S = 0.1
POLL_S = 0.5


def note(*fields):
    """Prints a line in one write, since several threads print."""
    os.write(1, ("\t".join(map(str, fields)) + "\n").encode())


def complain(error):
    print(time.strftime("%T"), repr(error), file=sys.stderr)


class Librdkafka:
    def __init__(self, bootstrap, topic):
        from confluent_client import connection
        from confluent_kafka import Consumer, Producer
        self.topic = topic
        self.producer = Producer(connection(bootstrap))
        self.consumer = Consumer({**connection(bootstrap), "group.id": topic, "auto.offset.reset": "earliest"})
        self.consumer.subscribe([topic])

    def send(self, number):
        self.producer.poll(0)
        self.producer.produce(self.topic, str(number), str(number), on_delivery=functools.partial(self.delivered, number))

    @staticmethod
    def delivered(number, error, message):
        if error:
            note("failed", number, error.name())
        else:
            note("acknowledged", number, message.partition(), message.offset())

    def poll(self):
        message = self.consumer.poll(POLL_S)
        if message is None:
            return
        if message.error():
            complain(message.error())
        else:
            note("read", int(message.value()), message.partition(), message.offset())


def survive_resets_before_tls():
    """kafka-python 2.0 never recovers if a server is killed between a connect and the start of its handshake."""
    from kafka.conn import BrokerConnection
    from kafka.errors import KafkaConnectionError
    wrap = BrokerConnection._wrap_ssl

    def wrap_or_close(connection):
        try:
            wrap(connection)
        except ConnectionError as error:
            connection.close(KafkaConnectionError(error))

    BrokerConnection._wrap_ssl = wrap_or_close


class KafkaPython:
    def __init__(self, bootstrap, topic):
        from kafka import KafkaConsumer, KafkaProducer
        from kafka_python_client import connection
        survive_resets_before_tls()
        # By default the library takes a server that is slow to answer its first request for an old one.
        settings = {**connection(bootstrap), "api_version_auto_timeout_ms": 60_000}
        self.topic = topic
        self.producer = KafkaProducer(**settings)
        self.consumer = KafkaConsumer(topic, **settings, group_id=topic, auto_offset_reset="earliest")

    def send(self, number):
        result = self.producer.send(self.topic, b"%d" % number, b"%d" % number)
        result.add_callback(lambda place: note("acknowledged", number, place.partition, place.offset))
        result.add_errback(lambda error: note("failed", number, type(error).__name__))

    def poll(self):
        for each in itertools.chain(*self.consumer.poll(1000 * POLL_S).values()):
            note("read", int(each.value), each.partition, each.offset)


def write(client, first):
    for number in itertools.count(first):
        note("sent", number)
        try:
            client.send(number)
        except Exception as error:
            note("failed", number, type(error).__name__)
        time.sleep(INTERVAL_S)


def read(client, stopping):
    while not stopping.is_set():
        try:
            client.poll()
        except Exception as error:
            complain(error)
            time.sleep(POLL_S)
    client.consumer.close()


def main(library, bootstrap, topic, first):
    client = {"librdkafka": Librdkafka, "kafka-python": KafkaPython}[library](bootstrap, topic)
    stopping = threading.Event()
    reader = threading.Thread(target=read, args=(client, stopping))
    reader.start()
    threading.Thread(target=write, args=(client, int(first))).start()
    sys.stdin.read()
    stopping.set()
    reader.join(5)
    os._exit(0)


if __name__ == "__main__":
    main(*sys.argv[1:])
