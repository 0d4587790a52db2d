package main

import (
    "context"
    "log"
    "os"
    "sync"
    "time"

    "github.com/IBM/sarama"
    "github.com/xdg-go/scram"
)

func init() {
    sarama.Logger = log.Default()
}

type saramaClient struct{ brokers []string }

type tokenFile string

func (file tokenFile) Token() (*sarama.AccessToken, error) {
    token, err := os.ReadFile(string(file))
    return &sarama.AccessToken{Token: string(token)}, err
}

// scramLogin supplies SCRAM, which sarama leaves to the application.
type scramLogin struct{ *scram.ClientConversation }

func (login *scramLogin) Begin(user, password, authorizationId string) error {
    hashes := map[string]scram.HashGeneratorFcn{"SCRAM-SHA-256": scram.SHA256, "SCRAM-SHA-512": scram.SHA512}
    client := must(hashes[os.Getenv("SASL_MECHANISM")].NewClient(user, password, authorizationId))
    login.ClientConversation = client.NewConversation()
    return nil
}

func saramaConfig() *sarama.Config {
    c := sarama.NewConfig()
    c.Metadata.Retry.Max = retries
    c.Producer.RequiredAcks = sarama.WaitForAll
    c.Producer.Idempotent = true
    c.Producer.Retry.Max = retries
    c.Producer.Return.Successes = true
    c.Producer.Partitioner = sarama.NewManualPartitioner
    c.Net.MaxOpenRequests = 1
    c.Net.TLS.Config = tlsConfig()
    c.Net.TLS.Enable = c.Net.TLS.Config != nil
    c.Net.SASL.Mechanism = sarama.SASLMechanism(os.Getenv("SASL_MECHANISM"))
    c.Net.SASL.Enable = c.Net.SASL.Mechanism != ""
    c.Net.SASL.User = os.Getenv("SASL_USERNAME")
    c.Net.SASL.Password = os.Getenv("SASL_PASSWORD")
    c.Net.SASL.TokenProvider = tokenFile(os.Getenv("SASL_TOKEN_FILE"))
    c.Net.SASL.SCRAMClientGeneratorFunc = func() sarama.SCRAMClient { return &scramLogin{} }
    return c
}

func (s saramaClient) create(topic string) {
    retention := retentionMs
    check(must(sarama.NewClusterAdmin(s.brokers, saramaConfig())).CreateTopic(topic, &sarama.TopicDetail{
        NumPartitions: partitions, ReplicationFactor: replicas,
        ConfigEntries: map[string]*string{"retention.ms": &retention}}, false))
}

// producer waits for the leaders of a new topic: with idempotence, the library can hang after NOT_LEADER_OR_FOLLOWER.
func (s saramaClient) producer(topic string, config *sarama.Config) sarama.SyncProducer {
    client := must(sarama.NewClient(s.brokers, config))
    for _, partition := range must(client.Partitions(topic)) {
        for attempt := 0; attempt < retries; attempt++ {
            if _, err := client.GetOffset(topic, partition, sarama.OffsetNewest); err == nil {
                break
            }
            time.Sleep(config.Metadata.Retry.Backoff)
        }
    }
    return must(sarama.NewSyncProducerFromClient(client))
}

func (s saramaClient) write(topic, codec string, records []record) {
    config := saramaConfig()
    check(config.Producer.Compression.UnmarshalText([]byte(codec)))
    var messages []*sarama.ProducerMessage
    for _, each := range records {
        message := &sarama.ProducerMessage{Topic: topic, Partition: int32(each.partition),
            Key: sarama.ByteEncoder(each.key), Value: sarama.ByteEncoder(each.value)}
        for _, h := range each.headers {
            message.Headers = append(message.Headers, sarama.RecordHeader{Key: []byte(h.name), Value: h.value})
        }
        messages = append(messages, message)
    }
    producer := s.producer(topic, config)
    check(producer.SendMessages(messages))
    check(producer.Close())
}

func saySaramaMessage(message *sarama.ConsumerMessage) {
    read := record{partition: int(message.Partition), key: message.Key, value: message.Value}
    for _, each := range message.Headers {
        read.headers = append(read.headers, header{string(each.Key), each.Value})
    }
    read.say(message.Topic, message.Offset, message.Timestamp)
}

func (s saramaClient) read(topics []string) {
    client := must(sarama.NewClient(s.brokers, saramaConfig()))
    consumer := must(sarama.NewConsumerFromClient(client))
    var readers sync.WaitGroup
    for _, topic := range topics {
        for _, partition := range must(client.Partitions(topic)) {
            readers.Add(1)
            go func(topic string, partition int32) {
                defer readers.Done()
                end := must(client.GetOffset(topic, partition, sarama.OffsetNewest))
                messages := must(consumer.ConsumePartition(topic, partition, sarama.OffsetOldest)).Messages()
                for next := int64(0); next < end; {
                    message := <-messages
                    saySaramaMessage(message)
                    next = message.Offset + 1
                }
            }(topic, partition)
        }
    }
    readers.Wait()
}

func (s saramaClient) describe(topic string) {
    admin := must(sarama.NewClusterAdmin(s.brokers, saramaConfig()))
    brokers, _, err := admin.DescribeCluster()
    check(err)
    for _, each := range brokers {
        say("broker", each.ID())
    }
    for name := range must(admin.ListTopics()) {
        say("topic", name)
    }
    for _, each := range must(admin.DescribeTopics([]string{topic}))[0].Partitions {
        say("partition", each.ID, each.Leader, joined(each.Replicas, ","))
    }
    for _, each := range must(admin.DescribeConfig(sarama.ConfigResource{Type: sarama.TopicResource, Name: topic})) {
        say("config", each.Name, each.Value)
    }
}

type claimPrinter struct{}

func (claimPrinter) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (claimPrinter) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (claimPrinter) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
    for message := range claim.Messages() {
        saySaramaMessage(message)
        session.MarkMessage(message, "")
    }
    return nil
}

func (s saramaClient) join(group, topic, strategy string) {
    strategies := map[string]sarama.BalanceStrategy{"range": sarama.NewBalanceStrategyRange(),
        "roundrobin": sarama.NewBalanceStrategyRoundRobin(), "sticky": sarama.NewBalanceStrategySticky()}
    config := saramaConfig()
    config.Consumer.Offsets.Initial = sarama.OffsetOldest
    config.Consumer.Group.Session.Timeout = sessionTimeout
    config.Consumer.Group.Heartbeat.Interval = heartbeatInterval
    config.Consumer.Group.Rebalance.GroupStrategies = []sarama.BalanceStrategy{strategies[strategy]}
    member := must(sarama.NewConsumerGroup(s.brokers, group, config))
    for {
        check(member.Consume(context.Background(), []string{topic}, claimPrinter{}))
    }
}

func (s saramaClient) transact(topic string) {
    config := saramaConfig()
    config.Producer.Transaction.ID = topic
    producer := s.producer(topic, config)
    run := func(value sarama.StringEncoder, offset int64, end func() error) {
        check(producer.BeginTxn())
        check(producer.SendMessages([]*sarama.ProducerMessage{{Topic: topic, Value: value}}))
        check(producer.AddOffsetsToTxn(map[string][]*sarama.PartitionOffsetMetadata{topic: {{Offset: offset}}}, topic))
        check(end())
    }
    run("committed", 7, producer.CommitTxn)
    run("aborted", 5, producer.AbortTxn)
}
