// An application of the rehearsal with sarama; README.md beside this folder specifies it.
package main

import (
    "context"
    "crypto/tls"
    "crypto/x509"
    "fmt"
    "io"
    "log"
    "os"
    "strconv"
    "strings"
    "time"

    "github.com/Shopify/sarama"
)

const (
    interval     = 100 * time.Millisecond
    closeTimeout = 5 * time.Second
)

func must[T any](value T, err error) T {
    if err != nil {
        log.Fatal(err)
    }
    return value
}

func config() *sarama.Config {
    c := sarama.NewConfig()
    // Without these two, the library sends versions of Produce, Fetch and OffsetCommit that Kafka 4 has removed.
    c.Version = sarama.MaxVersion
    c.Consumer.Offsets.Retention = 7 * 24 * time.Hour

    c.Consumer.Offsets.Initial = sarama.OffsetOldest
    c.Producer.Return.Successes = true
    c.Net.TLS.Enable = true
    c.Net.TLS.Config = &tls.Config{RootCAs: x509.NewCertPool()}
    c.Net.TLS.Config.RootCAs.AppendCertsFromPEM(must(os.ReadFile(os.Getenv("SSL_CA_FILE"))))
    c.Net.SASL.Enable = true
    c.Net.SASL.User = os.Getenv("SASL_USERNAME")
    c.Net.SASL.Password = os.Getenv("SASL_PASSWORD")
    return c
}

func write(producer sarama.AsyncProducer, topic string, first int) {
    for number := first; ; number++ {
        text := sarama.StringEncoder(strconv.Itoa(number))
        fmt.Printf("sent\t%s\n", text)
        producer.Input() <- &sarama.ProducerMessage{Topic: topic, Key: text, Value: text}
        time.Sleep(interval)
    }
}

func printResults(producer sarama.AsyncProducer) {
    for {
        select {
        case record := <-producer.Successes():
            fmt.Printf("acknowledged\t%s\t%d\t%d\n", record.Value, record.Partition, record.Offset)
        case failure := <-producer.Errors():
            fmt.Printf("failed\t%s\t%q\n", failure.Msg.Value, failure.Err.Error())
        }
    }
}

type printer struct{}

func (printer) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (printer) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (printer) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
    for record := range claim.Messages() {
        fmt.Printf("read\t%s\t%d\t%d\n", record.Value, record.Partition, record.Offset)
        session.MarkMessage(record, "")
    }
    return nil
}

func read(running context.Context, group sarama.ConsumerGroup, topic string) {
    for running.Err() == nil {
        if err := group.Consume(running, []string{topic}, printer{}); err != nil {
            log.Print(err)
            time.Sleep(time.Second)
        }
    }
    group.Close()
}

func main() {
    sarama.Logger = log.Default()
    brokers, topic, first := strings.Split(os.Args[1], ","), os.Args[2], must(strconv.Atoi(os.Args[3]))
    running, stop := context.WithCancel(context.Background())
    go func() {
        io.Copy(io.Discard, os.Stdin)
        stop()
        time.Sleep(closeTimeout)
        os.Exit(0)
    }()
    producer := must(sarama.NewAsyncProducer(brokers, config()))
    go write(producer, topic, first)
    go printResults(producer)
    read(running, must(sarama.NewConsumerGroup(brokers, topic, config())), topic)
}
