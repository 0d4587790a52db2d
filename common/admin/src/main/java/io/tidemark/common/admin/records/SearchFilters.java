package io.tidemark.common.admin.records;

import com.google.protobuf.ByteString;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.status.ScanFilter;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds a filter from what a user has typed. */
public final class SearchFilters {
    private static final int MAX_BYTES = 16 << 10;

    private SearchFilters() {}

    /**
     * Returns the filter with those conditions that are not null.
     *
     * @param header a {@link TypedHeader}
     * @param field PATH=VALUE, with dots between the names
     */
    public static ScanFilter of(@Nullable String key, boolean isKeyHex, @Nullable String text,
            @Nullable String header, @Nullable String field) throws CommandException {
        ScanFilter.Builder filter = ScanFilter.newBuilder();
        if (key != null)
            filter.setKey(isKeyHex ? ByteString.copyFrom(hex(key)) : ByteString.copyFromUtf8(key))
                    .setKeyIsBinary(isKeyHex);
        if (text != null)
            filter.setText(ByteString.copyFromUtf8(text));
        if (header != null) {
            TypedHeader typed = TypedHeader.parse(header);
            String value = typed.value();
            filter.getHeaderBuilder().setName(ByteString.copyFromUtf8(typed.name()));
            if (value != null)
                filter.getHeaderBuilder().setValue(ByteString.copyFromUtf8(value));
        }
        if (field != null)
            addField(filter, field.split("=", 2));
        if (filter.build().getSerializedSize() > MAX_BYTES)
            throw new CommandException("A filter may have at most " + MAX_BYTES + " bytes");
        return filter.build();
    }

    /** Refuses the syntax of other tools, which would find nothing. */
    private static void addField(ScanFilter.Builder filter, String[] pair) throws CommandException {
        List<String> names = Stream.of(pair[0].split("(?<!\\\\)\\.", -1))
                .map(each -> each.replace("\\.", ".")).toList();
        if (pair.length < 2 || pair[1].startsWith("=")
                || names.stream().anyMatch(each -> each.matches("\\$?|.*[]<>!~ ]")))
            throw new CommandException(
                    "Write the field as PATH=VALUE, such as customer.id=42, without spaces or indexes");
        filter.addAllFieldPath(names).setFieldValue(pair[1]);
    }

    public static byte[] hex(String digits) throws CommandException {
        try {
            return HexFormat.of().parseHex(digits.replaceAll("\\s", ""));
        } catch (IllegalArgumentException e) {
            throw new CommandException("Hex needs two digits for each byte, such as 00ff", e);
        }
    }
}
