// The client programs of Go's libraries, of which the first argument chooses one; ../../README.md specifies them.
package main

import (
    "crypto/tls"
    "crypto/x509"
    "encoding/base64"
    "fmt"
    "log"
    "os"
    "strconv"
    "strings"
    "time"
)

const (
    partitions        = 3
    replicas          = 3
    retentionMs       = "123456789"
    retries           = 20
    sessionTimeout    = 6 * time.Second
    heartbeatInterval = time.Second
)

type header struct {
    name  string
    value []byte
}

type record struct {
    partition  int
    key, value []byte
    headers    []header
}

type library interface {
    create(topic string)
    write(topic, codec string, records []record)
    read(topics []string)
    describe(topic string)
    join(group, topic, strategy string)
}

func check(err error) {
    if err != nil {
        log.Panic(err)
    }
}

func must[T any](value T, err error) T {
    check(err)
    return value
}

func decode(field string) []byte {
    if field == "-" {
        return nil
    }
    return must(base64.StdEncoding.DecodeString(field))
}

func encode(content []byte) string {
    if content == nil {
        return "-"
    }
    return base64.StdEncoding.EncodeToString(content)
}

func readRecords(file string) (records []record) {
    for line := range strings.Lines(string(must(os.ReadFile(file)))) {
        fields := strings.Split(strings.TrimSuffix(line, "\n"), "\t")
        next := record{partition: must(strconv.Atoi(fields[0])), key: decode(fields[1]), value: decode(fields[2])}
        for _, each := range strings.Split(fields[3], ",") {
            if name, value, found := strings.Cut(each, "="); found {
                next.headers = append(next.headers, header{name, decode(value)})
            }
        }
        records = append(records, next)
    }
    return records
}

func joined[T any](fields []T, separator string) string {
    var texts []string
    for _, each := range fields {
        texts = append(texts, fmt.Sprint(each))
    }
    return strings.Join(texts, separator)
}

func say(fields ...any) {
    fmt.Println(joined(fields, "\t"))
}

func (h header) String() string {
    return h.name + "=" + encode(h.value)
}

func (r record) say(topic string, offset int64, timestamp time.Time) {
    say(topic, r.partition, offset, timestamp.UnixMilli(), encode(r.key), encode(r.value), joined(r.headers, ","))
}

// tlsConfig returns nil for a plain connection.
func tlsConfig() *tls.Config {
    if os.Getenv("SSL_CA_FILE") == "" {
        return nil
    }
    config := &tls.Config{RootCAs: x509.NewCertPool()}
    config.RootCAs.AppendCertsFromPEM(must(os.ReadFile(os.Getenv("SSL_CA_FILE"))))
    if file := os.Getenv("SSL_KEY_FILE"); file != "" {
        config.Certificates = []tls.Certificate{must(tls.LoadX509KeyPair(file, file))}
    }
    return config
}

func main() {
    brokers, command, arguments := strings.Split(os.Args[2], ","), os.Args[3], os.Args[4:]
    client := map[string]library{"sarama": saramaClient{brokers}, "kafka-go": newKafkaGo(brokers)}[os.Args[1]]
    switch command {
    case "about":
        // A build without modules does not record the versions of its libraries.
        say("version", os.Getenv("LIBRARY_VERSION"))
        for _, codec := range []string{"none", "gzip", "snappy", "lz4", "zstd"} {
            say("codec", codec)
        }
    case "write":
        for _, each := range arguments[1:] {
            topic, codec, _ := strings.Cut(each, "=")
            client.create(topic)
            client.write(topic, codec, readRecords(arguments[0]))
        }
    case "read":
        client.read(arguments)
    case "describe":
        client.describe(arguments[0])
    case "join":
        client.join(arguments[0], arguments[1], arguments[2])
    case "transact":
        client.(saramaClient).transact(arguments[0])
    default:
        log.Fatalf("unknown command '%s'", command)
    }
}
