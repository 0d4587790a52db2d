"""The library aiokafka as a client program; README.md beside this folder says what it does."""

import asyncio
import os
import sys
from contextlib import asynccontextmanager

import aiokafka
from aiokafka import AIOKafkaConsumer, AIOKafkaProducer, TopicPartition
from aiokafka.abc import AbstractTokenProvider
from aiokafka.admin import AIOKafkaAdminClient, NewTopic
from aiokafka.admin.config_resource import ConfigResource, ConfigResourceType
from aiokafka.codec import has_lz4, has_snappy, has_zstd
from aiokafka.coordinator.assignors.range import RangePartitionAssignor
from aiokafka.coordinator.assignors.roundrobin import RoundRobinPartitionAssignor
from aiokafka.errors import CommitFailedError
from aiokafka.helpers import create_ssl_context

import lines

STRATEGIES = {"range": RangePartitionAssignor, "roundrobin": RoundRobinPartitionAssignor}

# The setting for each variable of a secured connection.
SECURITY = {
    "security_protocol": "SECURITY_PROTOCOL", "sasl_mechanism": "SASL_MECHANISM",
    "sasl_plain_username": "SASL_USERNAME", "sasl_plain_password": "SASL_PASSWORD"}


class TokenFile(AbstractTokenProvider):
    async def token(self):
        return lines.token()


def connection(bootstrap):
    secured = {setting: os.environ[variable] for setting, variable in SECURITY.items() if variable in os.environ}
    if "SSL_CA_FILE" in os.environ:
        key = os.environ.get("SSL_KEY_FILE")
        secured["ssl_context"] = create_ssl_context(cafile=os.environ["SSL_CA_FILE"], certfile=key, keyfile=key)
    if "SASL_TOKEN_FILE" in os.environ:
        secured["sasl_oauth_token_provider"] = TokenFile()
    return {"bootstrap_servers": bootstrap, **secured}


@asynccontextmanager
async def admin_client(bootstrap):
    admin = AIOKafkaAdminClient(**connection(bootstrap))
    await admin.start()
    yield admin
    await admin.close()


async def about():
    lines.say("version", aiokafka.__version__)
    codecs = {"none": True, "gzip": True, "snappy": has_snappy(), "lz4": has_lz4(), "zstd": has_zstd()}
    for codec in (name for name, there in codecs.items() if there):
        lines.say("codec", codec)


async def write(bootstrap, records, topics):
    async with admin_client(bootstrap) as admin:
        await admin.create_topics([
            NewTopic(topic, lines.PARTITIONS, lines.REPLICAS, topic_configs=lines.CONFIGS) for topic in topics
        ])
    for topic, codec in topics.items():
        async with AIOKafkaProducer(**connection(bootstrap), enable_idempotence=True,
                                    compression_type=None if codec == "none" else codec) as producer:
            await asyncio.gather(*[
                await producer.send(topic, each.value, each.key, each.partition, headers=each.headers) for each in records
            ])


async def say_next_records(consumer):
    for records in (await consumer.getmany(timeout_ms=200)).values():
        for each in records:
            lines.say_record(each.topic, each.partition, each.offset, each.timestamp, each.key, each.value, each.headers)
    sys.stdout.flush()


async def read(bootstrap, topics):
    async with AIOKafkaConsumer(*topics, **connection(bootstrap), auto_offset_reset="earliest") as consumer:
        for partition, end in (await consumer.end_offsets(list(consumer.assignment()))).items():
            while await consumer.position(partition) < end:
                await say_next_records(consumer)


async def describe(bootstrap, topic):
    async with admin_client(bootstrap) as admin:
        for broker in (await admin.describe_cluster())["brokers"]:
            lines.say("broker", broker["node_id"])
        for name in await admin.list_topics():
            lines.say("topic", name)
        for each in (await admin.describe_topics([topic]))[0]["partitions"]:
            lines.say_partition(each["partition"], each["leader"], each["replicas"])
        for answer in await admin.describe_configs([ConfigResource(ConfigResourceType.TOPIC, topic)]):
            for config in answer.resources[0][4]:
                lines.say("config", config[0], config[1])


async def join(bootstrap, group, topic, strategy):
    async with AIOKafkaConsumer(
            topic, **connection(bootstrap), group_id=group, partition_assignment_strategy=[STRATEGIES[strategy]],
            auto_offset_reset="earliest", enable_auto_commit=False, session_timeout_ms=6000,
            heartbeat_interval_ms=1000) as consumer:
        while True:
            await say_next_records(consumer)
            try:
                await consumer.commit()
            except CommitFailedError as later:
                print("not committed:", later, file=sys.stderr)


async def transact(bootstrap, topic):
    async with AIOKafkaProducer(**connection(bootstrap), transactional_id=topic) as producer:
        for value, offset, end in ((b"committed", 7, producer.commit_transaction),
                                   (b"aborted", 5, producer.abort_transaction)):
            await producer.begin_transaction()
            await producer.send_and_wait(topic, value, partition=0)
            await producer.send_offsets_to_transaction({TopicPartition(topic, 0): offset}, topic)
            await end()


def blocking(command):
    return lambda *arguments: asyncio.run(command(*arguments))


if __name__ == "__main__":
    lines.run(*map(blocking, (about, write, read, describe, join, transact)))
