// Reads purchases as a member of a group, until Ctrl-C or SIGTERM.
package main

import (
	"cmp"
	"context"
	"fmt"
	"log"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/IBM/sarama"
)

var bootstrap = cmp.Or(os.Getenv("TIDEMARK_BOOTSTRAP"), "127.0.0.1:19092,127.0.0.1:29092,127.0.0.1:39092")

func main() {
	config := sarama.NewConfig()
	// A new group starts at the oldest record. By default it would skip all existing ones.
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	// Commits only what MarkMessage has marked: once a second, before a rebalance, and at the end.
	config.Consumer.Offsets.AutoCommit.Enable = true
	// Leaves out the records of aborted transactions.
	config.Consumer.IsolationLevel = sarama.ReadCommitted
	// Reports failed reads and commits, which are otherwise silent.
	config.Consumer.Return.Errors = true

	// Consumers with the same id divide the partitions among themselves.
	group, err := sarama.NewConsumerGroup(strings.Split(bootstrap, ","), "billing-go", config)
	if err != nil {
		log.Fatalf("Failed to connect: %v", err)
	}
	// Leaves the group, so that other members take over without waiting for a timeout.
	defer group.Close()
	go func() {
		for err := range group.Errors() {
			log.Print(err)
		}
	}()

	// A signal only ends the loop, so that the current records are still processed and committed.
	running, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	// Consume returns at each rebalance, and the next call joins the group again.
	for running.Err() == nil {
		if err := group.Consume(running, []string{"purchases"}, billing{}); err != nil {
			log.Printf("Failed to join the group: %v", err)
			time.Sleep(time.Second)
		}
	}
}

type billing struct{}

func (billing) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (billing) Cleanup(sarama.ConsumerGroupSession) error { return nil }

// ConsumeClaim runs in one goroutine for each partition of this member.
func (billing) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for {
		select {
		case <-session.Context().Done():
			return nil
		case record, open := <-claim.Messages():
			if !open {
				return nil
			}
			fmt.Printf("read partition %d offset %d: %s %s\n", record.Partition, record.Offset, record.Key, record.Value)
			// Marks it after processing, so a crash may repeat records, but skips none.
			session.MarkMessage(record, "")
		}
	}
}
