// Writes six purchases, and fails unless the cluster has acknowledged all of them.
package main

import (
	"cmp"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	"github.com/IBM/sarama"
)

var (
	bootstrap = cmp.Or(os.Getenv("TIDEMARK_BOOTSTRAP"), "127.0.0.1:19092,127.0.0.1:29092,127.0.0.1:39092")
	customers = []string{"ann", "bob", "joe", "ann", "bob", "ann"}
)

func main() {
	config := sarama.NewConfig()
	// Waits for all in-sync replicas, so that a change of leader loses nothing.
	config.Producer.RequiredAcks = sarama.WaitForAll
	// Lets the broker recognize a retry, so that records are neither doubled nor reordered.
	config.Producer.Idempotent = true
	// The library requires this for idempotence.
	config.Net.MaxOpenRequests = 1
	// The default of three retries, 100 ms apart, can end before a failover does.
	config.Producer.Retry.Max = 60
	config.Producer.Retry.Backoff = time.Second
	// Hashes keys as the Java client does, so that both send a key to the same partition.
	config.Producer.Partitioner = sarama.NewMurmur2Partitioner
	// Lets SendMessage wait for the acknowledgement.
	config.Producer.Return.Successes = true

	producer, err := sarama.NewSyncProducer(strings.Split(bootstrap, ","), config)
	if err != nil {
		log.Fatalf("Failed to connect: %v", err)
	}
	defer producer.Close()

	for i, customer := range customers {
		// An idempotent producer of this library can hang after a retry, so each send has a time limit.
		limit := time.AfterFunc(2*time.Minute, func() { log.Fatal("Failed to write: no acknowledgement in time") })
		partition, offset, err := producer.SendMessage(&sarama.ProducerMessage{
			Topic: "purchases",
			// The key keeps the purchases of a customer in one partition, and so in order.
			Key:   sarama.StringEncoder(customer),
			Value: sarama.StringEncoder(fmt.Sprintf(`{"amount":%d}`, 10*(i+1))),
		})
		limit.Stop()
		if err != nil {
			log.Fatalf("Failed to write: %v", err)
		}
		fmt.Printf("wrote partition %d offset %d\n", partition, offset)
	}
}
