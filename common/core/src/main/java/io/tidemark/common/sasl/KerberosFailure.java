package io.tidemark.common.sasl;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Adds the remedy to the errors of Java's Kerberos, which has no types for them. */
public final class KerberosFailure {
    /** What to check if a client gets no ticket for a node. */
    public static final String SERVICE_REMEDY = "the KDC needs the principal SERVICE/HOST, with"
            + " sasl.kerberos.service.name and the host name that the node advertises";

    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 8;

    private record Remedy(Pattern symptom, String text) {
        Remedy(String symptom, String text) {
            this(Pattern.compile(symptom), text);
        }
    }

    private static final List<Remedy> REMEDIES = List.of(
            new Remedy("asked for a password|Unable to obtain|No key to store",
                    "the keytab cannot be read or has no key of the principal: check useKeyTab=true, keyTab and"
                            + " principal in the JAAS configuration (klist -k), or the ticket cache (kinit)"),
            new Remedy("Cannot locate|krb5.conf",
                    "name the realm and its KDC in /etc/krb5.conf, or in the file of -Djava.security.krb5.conf"),
            new Remedy("Client not found",
                    "correct principal in the JAAS configuration, or create it at the KDC"),
            new Remedy("Server not found",
                    SERVICE_REMEDY),
            new Remedy("Clock skew|not yet valid", "synchronize the clocks of clients, nodes and the KDC"),
            new Remedy("Checksum failed|Integrity check|Pre-authentication|version of key|Cannot find key",
                    "the keytab is older than the key at the KDC, or the ticket is for another principal: compare"
                            + " klist -k with kvno"),
            new Remedy("encryption type|etype", "create the keys with AES, and permit that in krb5.conf"),
            new Remedy("Connection refused|timed out|Unreachable|UnknownHost|find any Kerberos tgt",
                    "check that the KDC in krb5.conf can be reached"));

    private KerberosFailure() {}

    /** Returns the innermost message of a failure, with the remedy if one is known. */
    public static String describe(Throwable failure) {
        List<Throwable> causes = causes(failure);
        for (Remedy remedy : REMEDIES) {
            for (Throwable cause : causes.reversed()) {
                if (remedy.symptom().matcher(cause.toString()).find())
                    return message(cause) + "; " + remedy.text();
            }
        }
        return message(causes.getLast());
    }

    /** Whether a failure comes from Java's Kerberos. */
    public static boolean isCauseOf(Throwable failure) {
        return causes(failure).stream().flatMap(cause -> Stream.of(cause.getStackTrace()))
                .anyMatch(frame -> frame.getClassName().contains("Krb5"));
    }

    private static List<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES).toList();
    }

    private static String message(Throwable cause) {
        return Objects.requireNonNullElse(cause.getMessage(), cause.toString()).split("\n|\\. ", 2)[0];
    }
}
