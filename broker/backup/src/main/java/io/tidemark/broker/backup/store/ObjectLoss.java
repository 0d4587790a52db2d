package io.tidemark.broker.backup.store;

import io.tidemark.common.metadata.record.LostObject;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the objects that messages about damage name. Failures travel between brokers only as their messages. */
public final class ObjectLoss {
    private static final int ID_DIGITS = 16;
    private static final Pattern MESSAGE = Pattern.compile(
            "The object (data/[0-9a-f]{12}/\\d{12}/[0-9a-f]{16}) (?:is (missing|damaged|archived)|has invalid|has format)");

    private ObjectLoss() {}

    /** Returns the objects of a history that the messages report as unreadable. */
    public static List<LostObject> in(Collection<String> messages, String history) {
        return messages.stream().flatMap(each -> MESSAGE.matcher(each).results())
                .filter(each -> each.group(1).startsWith(BlockReader.folderOf(history)))
                .map(each -> LostObject.newBuilder().setName(each.group(1))
                        .setState(each.group(2) == null ? "damaged" : each.group(2)).build())
                .distinct().toList();
    }

    /** Returns the id by which blocks refer to an object. */
    public static long idOf(LostObject object) {
        String name = object.getName();
        return HexFormat.fromHexDigitsToLong(name, name.length() - ID_DIGITS, name.length());
    }
}
