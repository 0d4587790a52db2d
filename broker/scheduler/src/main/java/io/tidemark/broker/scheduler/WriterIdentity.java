package io.tidemark.broker.scheduler;

import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.wire.ScheduleNote;
import java.net.InetAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/**
 * Who has written a schedule. Its {@linkplain ScheduleNote#WRITER note} is text:
 *
 * <pre>
 *   scram or other | plain or custom | address | listener | principal
 * </pre>
 *
 * @param isScramUser whether the cluster had a credential of this name at the time
 * @param isCustom whether the principal had a class of its own, whose further attributes are not stored
 */
record WriterIdentity(KafkaPrincipal principal, InetAddress host, String listener, boolean isScramUser,
        boolean isCustom) {
    private static final Pattern NOTE = Pattern.compile("(scram|other) (plain|custom) (\\S+) (\\S*) (.*)",
            Pattern.DOTALL);

    /** Returns null if the record has no such note. One that is malformed is a producer's own header. */
    static @Nullable WriterIdentity of(ScheduleRecord record) {
        Matcher note = NOTE.matcher(ScheduleNote.WRITER.findIn(record.headers()).orElse(""));
        try {
            return !note.matches() ? null
                    : new WriterIdentity(AccessSettings.principal(note.group(5)),
                            InetAddress.ofLiteral(note.group(3)), note.group(4),
                            note.group(1).equals("scram"), note.group(2).equals("custom"));
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    /** Leaves out the scope of an IPv6 address, which names an interface of this machine. */
    String toNote() {
        return String.join(" ", isScramUser ? "scram" : "other", isCustom ? "custom" : "plain",
                host.getHostAddress().replaceFirst("%.*", ""), listener,
                principal.getPrincipalType() + ":" + principal.getName());
    }
}
