// Floods a topic with kafkajs on its defaults; README.md beside this folder says how.
//
// The library neither batches nor buffers, so the program does both: a call has up to 500 kB, and a writer has up to
// 64 calls without an answer, which is about the buffer of Java's producer.

import { closeSync, openSync, writeSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { setImmediate, setTimeout } from 'node:timers/promises'
import kafkajs from 'kafkajs'

const [WAITING, ACKNOWLEDGED, FAILED] = [1, 2, 3]
const CALL_BYTES = 500_000
const MAX_CALLS = 64

const [bootstrap, ledgerFile] = process.argv.slice(2)
const kafka = new kafkajs.Kafka({
  brokers: bootstrap.split(','),
  logCreator: () => ({ log }) => console.error(log.message)
})

function key (flood, number) {
  const bytes = Buffer.allocUnsafe(8)
  bytes.writeInt32BE(flood, 0)
  bytes.writeInt32BE(number, 4)
  return bytes
}

async function run (ledger, topic, [flood, writers, recordBytes, records, window, durationMs]) {
  const producers = Array.from({ length: writers }, () => kafka.producer())
  await Promise.all(producers.map(producer => producer.connect()))
  const value = Buffer.alloc(recordBytes)
  const perCall = Math.min(window, Math.ceil(CALL_BYTES / recordBytes))
  const end = performance.now() + durationMs
  let next = 0

  async function send (producer, first, count) {
    const note = state => writeSync(ledger, Buffer.alloc(count, state), 0, count, first)
    const messages = Array.from({ length: count }, (_, index) => ({ key: key(flood, first + index), value }))
    note(WAITING)
    note(await producer.send({ topic, messages }).then(() => ACKNOWLEDGED, () => FAILED))
  }

  console.log('started')
  const maxCalls = Math.min(MAX_CALLS, Math.floor(window / perCall))
  const waiting = producers.map(() => new Set())
  for (let turn = 0; next < records && performance.now() < end; turn = (turn + 1) % writers) {
    if (waiting[turn].size < maxCalls) {
      const count = Math.min(perCall, records - next)
      const call = send(producers[turn], next, count).then(() => waiting[turn].delete(call))
      waiting[turn].add(call)
      next += count
    }
    // Encoding many calls in one turn of the event loop would make the library's own timers expire.
    await (waiting.some(calls => calls.size < maxCalls) ? setImmediate() : setTimeout(1))
  }
  console.log('sent')
  await Promise.all(waiting.flatMap(calls => [...calls]))
  console.log('answered')
  await Promise.all(producers.map(producer => producer.disconnect()))
}

for await (const line of createInterface({ input: process.stdin })) {
  const [topic, ...numbers] = line.split(' ')
  const ledger = openSync(ledgerFile, 'r+')
  await run(ledger, topic, numbers.map(Number))
  closeSync(ledger)
}
