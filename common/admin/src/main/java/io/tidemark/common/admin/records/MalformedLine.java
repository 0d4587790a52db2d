package io.tidemark.common.admin.records;

/** A line is not a valid record; the message continues a sentence that begins with "Line 7 ". */
public final class MalformedLine extends Exception {
    private static final long serialVersionUID = 1L;

    public MalformedLine(String why) {
        super(why);
    }
}
