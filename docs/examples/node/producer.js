// Writes six purchases, and fails unless the cluster has acknowledged all of them.

import { ProduceAcks, Producer, compatibilityPartitioner, stringSerializers } from '@platformatic/kafka'

const BOOTSTRAP = process.env.TIDEMARK_BOOTSTRAP ?? '127.0.0.1:19092,127.0.0.1:29092,127.0.0.1:39092'
const CUSTOMERS = ['ann', 'bob', 'joe', 'ann', 'bob', 'ann']

const producer = new Producer({
  clientId: 'purchases',
  bootstrapBrokers: BOOTSTRAP.split(','),
  serializers: stringSerializers,
  // Waits for all in-sync replicas, so that a change of leader loses nothing.
  acks: ProduceAcks.ALL,
  // Lets the broker recognize a retry, so that records are neither doubled nor reordered.
  idempotent: true,
  // Retries for long enough to outlast a failover, and then reports the error.
  retries: 60,
  retryDelay: 1000,
  // Hashes keys as the Java client does, so that both send a key to the same partition.
  partitioner: compatibilityPartitioner
})

try {
  for (const [i, customer] of CUSTOMERS.entries()) {
    // The key keeps the purchases of a customer in one partition, and so in order.
    const purchase = { topic: 'purchases', key: customer, value: JSON.stringify({ amount: 10 * (i + 1) }) }
    // Waits for the acknowledgement, and throws if the send has failed.
    const { offsets: [written] } = await producer.send({ messages: [purchase] })
    console.log(`wrote partition ${written.partition} offset ${written.offset}`)
  }
} finally {
  await producer.close()
}
