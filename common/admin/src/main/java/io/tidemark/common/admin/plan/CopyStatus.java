package io.tidemark.common.admin.plan;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How far a reassignment is.
 *
 * @param partitions how many partitions are not done
 * @param bytesCopied how many bytes the new replicas have
 * @param bytesToGo how many they lack
 * @param bytesPerSecond the current rate
 * @param timeLeft the time until all is copied at that rate; empty if nothing moves
 * @param absentBrokers the brokers that are to get replicas, but are not running
 * @param leaderless some of the partitions that have no leader to copy from
 */
public record CopyStatus(int partitions, long bytesCopied, long bytesToGo, long bytesPerSecond,
        Optional<Duration> timeLeft, Set<Integer> absentBrokers, List<String> leaderless) {
    /** The status as a line for the operator. */
    public String text() {
        StringBuilder text = new StringBuilder("%s to go, %s of %s copied".formatted(
                ConsoleText.count(partitions, "partition"), DataSize.format(bytesCopied),
                DataSize.format(bytesCopied + bytesToGo)));
        if (bytesPerSecond > 0)
            text.append(", ").append(DataSize.format(bytesPerSecond)).append("/s");
        if (bytesToGo > 0)
            timeLeft.ifPresent(each -> text.append(", ").append(Durations.estimate(each)).append(" left"));
        return text + obstacle();
    }

    /** The reason why some partitions cannot be completed, with the remedy; empty if there is none. */
    public String obstacle() {
        if (!absentBrokers.isEmpty())
            return "; waiting for %s, which %s not running: start %s, or end this with 'tidemark reassign cancel'"
                    .formatted(brokers(), absentBrokers.size() == 1 ? "is" : "are",
                            absentBrokers.size() == 1 ? "it" : "them");
        if (!leaderless.isEmpty())
            return "; no leader to copy from: " + String.join(", ", leaderless);
        return "";
    }

    private String brokers() {
        return (absentBrokers.size() == 1 ? "broker " : "brokers ")
                + absentBrokers.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    public Record json() {
        record Line(int partitions, long bytesCopied, long bytesToGo, long bytesPerSecond,
                Optional<Long> timeLeftMs, Set<Integer> absentBrokers, List<String> leaderless) {}
        return new Line(partitions, bytesCopied, bytesToGo, bytesPerSecond, timeLeft.map(Duration::toMillis),
                absentBrokers, leaderless);
    }
}
