package io.tidemark.common.admin.redrive;

/** A record of a dead-letter topic is no valid dead letter; the message continues a sentence about it. */
final class MalformedLetter extends Exception {
    private static final long serialVersionUID = 1L;

    /** Creates it without a stack trace, since a topic can be full of such records. */
    MalformedLetter(String why) {
        super(why, null, false, false);
    }
}
