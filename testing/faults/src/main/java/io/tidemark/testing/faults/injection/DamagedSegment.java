package io.tidemark.testing.faults.injection;

import io.tidemark.testing.faults.machine.FaultTopics;
import io.tidemark.testing.faults.machine.Machines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;

/**
 * Damages a closed segment of one replica while the node runs.
 *
 * @param seed selects the segment and the place in it
 */
record DamagedSegment(Damage damage, int node, long seed) implements ClusterFault {
    private static final String LIST = "find \"$1\" -mindepth 2 -maxdepth 2 -name '*.log' ! -path \"$1/__*\" 2> /dev/null || true";
    /** Opens the segment, and selects a byte. Retention or compaction may have deleted the file meanwhile. */
    private static final String OPEN = """
            open my $file, '+<', $ARGV[0] or $!{ENOENT} ? exit : die $!;
            my $size = -s $file or exit;
            my $at = $ARGV[1] % $size;
            """;

    /** The kinds of damage, each with the Perl that does it on the node's machine. */
    enum Damage {
        FLIPPED_BIT("a flipped bit", """
                sysseek $file, $at, 0;
                sysread $file, my $byte, 1;
                sysseek $file, $at, 0;
                syswrite $file, $byte ^ chr(1 << $ARGV[1] / $size % 8) or die $!;
                """),
        TRUNCATED_FILE("a truncated file", "truncate $file, $at or die $!;"),
        ZEROED_PAGE("a zeroed page", """
                $at -= $at % 4096;
                sysseek $file, $at, 0;
                syswrite $file, chr(0) x 4096, $size - $at or die $!;
                """);

        private final String text;
        private final String script;

        Damage(String text, String script) {
            this.text = text;
            this.script = script;
        }

        /** Returns a Perl program that takes a file and a random number. */
        String program() {
            return OPEN + script;
        }
    }

    static DamagedSegment choose(Damage damage, Choices choices) {
        return new DamagedSegment(damage, choices.broker(), choices.random().nextLong());
    }

    @Override
    public Optional<String> obstacle(TestBed bed) throws IOException {
        return closedSegments(bed.machines()).isEmpty() ? Optional.of("the node has no closed segment yet")
                : Optional.empty();
    }

    @Override
    public void inject(TestBed bed) throws Exception {
        Random random = new Random(seed);
        List<Path> segments = closedSegments(bed.machines());
        if (!segments.isEmpty())
            bed.machines().shell(node, "perl -e \"$@\"", damage.program(),
                    segments.get(random.nextInt(segments.size())),
                    random.nextInt(Integer.MAX_VALUE));
    }

    /** Returns all closed segments of the topics that the workloads write to; a saturating load deletes its own. */
    private List<Path> closedSegments(Machines machines) throws IOException {
        List<Path> segments = machines.shell(node, LIST, machines.logDirectory(node)).lines().map(Path::of)
                .filter(each -> !each.toString().contains("/" + FaultTopics.SATURATED + "-")).sorted()
                .toList();
        List<Path> closed = new ArrayList<>();
        for (int i = 0; i + 1 < segments.size(); i++) {
            if (Objects.equals(segments.get(i).getParent(), segments.get(i + 1).getParent()))
                closed.add(segments.get(i));
        }
        return closed;
    }

    /** Lets the node search its logs; nothing may be damaged afterwards. */
    @Override
    public void heal(TestBed bed) throws Exception {
        OperatorCommand.run(bed, node, "log", "scrub", "--broker", String.valueOf(node));
    }

    @Override
    public String toString() {
        return damage.text + " in a closed segment of node " + node;
    }
}
