// An application of the rehearsal with kafkajs; README.md beside this folder specifies it.

import { setTimeout } from 'node:timers/promises'
import kafkajs from 'kafkajs'
import { credentials, say, tlsOptions } from './lines.mjs'

const INTERVAL_MS = 100
const CLOSE_MS = 5000

const [bootstrap, topic, first] = process.argv.slice(2)
const kafka = new kafkajs.Kafka({
  brokers: bootstrap.split(','),
  ssl: tlsOptions(),
  sasl: credentials(),
  logCreator: () => ({ log }) => console.error(log.timestamp, log.message, log.broker ?? '', log.error ?? '')
})
const producer = kafka.producer()
const consumer = kafka.consumer({ groupId: topic })

async function write () {
  await producer.connect()
  for (let number = Number(first); ; number++) {
    say('sent', number)
    try {
      const [place] = await producer.send({ topic, messages: [{ key: `${number}`, value: `${number}` }] })
      say('acknowledged', number, place.partition, place.baseOffset)
    } catch (error) {
      say('failed', number, error.name)
    }
    await setTimeout(INTERVAL_MS)
  }
}

async function read () {
  await consumer.connect()
  await consumer.subscribe({ topic, fromBeginning: true })
  await consumer.run({ eachMessage: async ({ partition, message }) => say('read', message.value, partition, message.offset) })
}

process.stdin.resume().on('end', () => Promise.race([consumer.disconnect(), setTimeout(CLOSE_MS)]).finally(() => process.exit()))
await Promise.all([write(), read()])
