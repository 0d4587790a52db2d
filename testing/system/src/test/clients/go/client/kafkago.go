package main

import (
    "context"
    "log"
    "os"
    "time"

    "github.com/segmentio/kafka-go"
    "github.com/segmentio/kafka-go/sasl"
    "github.com/segmentio/kafka-go/sasl/plain"
    "github.com/segmentio/kafka-go/sasl/scram"
)

var background = context.Background()

// kafkaGo has both of the library's network layers: readers use the dialer, and all else the client's transport.
type kafkaGo struct {
    brokers []string
    client  *kafka.Client
    dialer  *kafka.Dialer
}

func newKafkaGo(brokers []string) kafkaGo {
    transport := &kafka.Transport{TLS: tlsConfig(), SASL: mechanism(), DialTimeout: time.Minute, MetadataTTL: time.Second}
    return kafkaGo{brokers, &kafka.Client{Addr: kafka.TCP(brokers...), Transport: transport, Timeout: time.Minute},
        &kafka.Dialer{TLS: transport.TLS, SASLMechanism: transport.SASL}}
}

func mechanism() sasl.Mechanism {
    user, password := os.Getenv("SASL_USERNAME"), os.Getenv("SASL_PASSWORD")
    switch os.Getenv("SASL_MECHANISM") {
    case "PLAIN":
        return plain.Mechanism{Username: user, Password: password}
    case "SCRAM-SHA-256":
        return must(scram.Mechanism(scram.SHA256, user, password))
    case "SCRAM-SHA-512":
        return must(scram.Mechanism(scram.SHA512, user, password))
    }
    return nil
}

func (k kafkaGo) create(topic string) {
    check(must(k.client.CreateTopics(background, &kafka.CreateTopicsRequest{Topics: []kafka.TopicConfig{{
        Topic: topic, NumPartitions: partitions, ReplicationFactor: replicas,
        ConfigEntries: []kafka.ConfigEntry{{ConfigName: "retention.ms", ConfigValue: retentionMs}}}}})).Errors[topic])
}

func (k kafkaGo) write(topic, codec string, records []record) {
    writer := kafka.Writer{Addr: k.client.Addr, Transport: k.client.Transport, Topic: topic,
        RequiredAcks: kafka.RequireAll, MaxAttempts: retries, BatchTimeout: 5 * time.Millisecond,
        Balancer: kafka.BalancerFunc(func(message kafka.Message, _ ...int) int { return message.Partition })}
    check(writer.Compression.UnmarshalText([]byte(codec)))
    var messages []kafka.Message
    for _, each := range records {
        message := kafka.Message{Partition: each.partition, Key: each.key, Value: each.value}
        for _, h := range each.headers {
            message.Headers = append(message.Headers, kafka.Header{Key: h.name, Value: h.value})
        }
        messages = append(messages, message)
    }
    check(writer.WriteMessages(background, messages...))
    check(writer.Close())
}

func sayKafkaGoMessage(message kafka.Message) {
    read := record{partition: message.Partition, key: message.Key, value: message.Value}
    for _, each := range message.Headers {
        read.headers = append(read.headers, header{each.Key, each.Value})
    }
    read.say(message.Topic, message.Offset, message.Time)
}

func (k kafkaGo) read(topics []string) {
    for _, topic := range must(k.client.Metadata(background, &kafka.MetadataRequest{Topics: topics})).Topics {
        for _, partition := range topic.Partitions {
            reader := kafka.NewReader(kafka.ReaderConfig{Brokers: k.brokers, Dialer: k.dialer, Topic: topic.Name,
                Partition: partition.ID, ReadLagInterval: -1})
            for left := must(reader.ReadLag(background)); left > 0; left = reader.Lag() {
                sayKafkaGoMessage(must(reader.ReadMessage(background)))
            }
            go reader.Close() // It waits for the fetch that is under way.
        }
    }
}

func (k kafkaGo) describe(topic string) {
    cluster := must(k.client.Metadata(background, &kafka.MetadataRequest{}))
    for _, each := range cluster.Brokers {
        say("broker", each.ID)
    }
    for _, each := range cluster.Topics {
        say("topic", each.Name)
    }
    for _, each := range must(k.dialer.LookupPartitions(background, "tcp", k.brokers[0], topic)) {
        var ids []int
        for _, replica := range each.Replicas {
            ids = append(ids, replica.ID)
        }
        say("partition", each.ID, each.Leader.ID, joined(ids, ","))
    }
    request := &kafka.DescribeConfigsRequest{
        Resources: []kafka.DescribeConfigRequestResource{{ResourceType: kafka.ResourceTypeTopic, ResourceName: topic}}}
    for _, each := range must(k.client.DescribeConfigs(background, request)).Resources[0].ConfigEntries {
        say("config", each.ConfigName, each.ConfigValue)
    }
}

func (k kafkaGo) join(group, topic, strategy string) {
    strategies := map[string]kafka.GroupBalancer{
        "range": kafka.RangeGroupBalancer{}, "roundrobin": kafka.RoundRobinGroupBalancer{}}
    reader := kafka.NewReader(kafka.ReaderConfig{Brokers: k.brokers, Dialer: k.dialer, GroupID: group, Topic: topic,
        GroupBalancers: []kafka.GroupBalancer{strategies[strategy]}, SessionTimeout: sessionTimeout,
        HeartbeatInterval: heartbeatInterval, MaxWait: 2 * time.Second, JoinGroupBackoff: time.Second,
        WatchPartitionChanges: true})
    for {
        message := must(reader.FetchMessage(background))
        sayKafkaGoMessage(message)
        if err := reader.CommitMessages(background, message); err != nil {
            log.Print("not committed: ", err)
        }
    }
}
