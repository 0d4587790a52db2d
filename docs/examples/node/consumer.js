// Reads purchases as a member of a group, until Ctrl-C or SIGTERM.

import { setTimeout } from 'node:timers/promises'
import { Consumer, stringDeserializers } from '@platformatic/kafka'

const BOOTSTRAP = process.env.TIDEMARK_BOOTSTRAP ?? '127.0.0.1:19092,127.0.0.1:29092,127.0.0.1:39092'

const consumer = new Consumer({
  clientId: 'billing',
  bootstrapBrokers: BOOTSTRAP.split(','),
  deserializers: stringDeserializers,
  // Consumers with the same id divide the partitions among themselves.
  groupId: 'billing-node'
})

let records
let stopping = false

// The library reports here that it has failed to rejoin the group. Without a listener, the process would crash.
consumer.on('error', error => records?.destroy(error))

async function read() {
  records = await consumer.consume({
    topics: ['purchases'],
    // Continues at the group's offsets. By default it would skip all existing records.
    mode: 'committed',
    // A new group starts at the oldest record.
    fallbackMode: 'earliest',
    // The loop commits after processing, so a crash may repeat records, but skips none.
    autocommit: false
  })
  if (stopping) return
  for await (const record of records) {
    // A closing stream drops buffered records, so committing a later one could skip them.
    if (stopping) return
    console.log(`read partition ${record.partition} offset ${record.offset}: ${record.key} ${record.value}`)
    await record.commit()
  }
}

// A signal only ends the stream, so that the current record is still processed and committed.
for (const signal of ['SIGINT', 'SIGTERM']) {
  process.once(signal, () => {
    stopping = true
    records?.close()
  })
}

try {
  while (!stopping) {
    await read().catch(async error => {
      if (!error.code?.startsWith('PLT_KFK_')) throw error
      // The library ends the stream when a broker fails. The next one continues at the committed offsets.
      console.error(`Failed to read or commit: ${error.message}`)
      await setTimeout(1000)
    })
  }
} finally {
  // Leaves the group, so that other members take over without waiting for a timeout.
  await consumer.close(true)
}
