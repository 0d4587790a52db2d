package io.tidemark.common.metadata.image;

import io.tidemark.common.metadata.record.LostObject;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The list of the objects that a backup has lost, as the metadata keeps it. */
public final class LostObjects {
    /** With so many that are not replaced, the list may be incomplete, and the next point shares no object. */
    public static final int MAX_OBJECTS = 256;

    private LostObjects() {}

    public static boolean isReplaced(LostObject object) {
        return object.getReplacedIn() > 0;
    }

    /** Returns a list with other entries. If it is too long, those that a point has replaced are dropped first. */
    public static List<LostObject> updated(List<LostObject> known, List<LostObject> noted,
            List<String> forgotten) {
        Map<String, LostObject> byName = new LinkedHashMap<>();
        known.forEach(each -> byName.put(each.getName(), each));
        noted.forEach(each -> byName.put(each.getName(), each));
        forgotten.forEach(byName::remove);
        return byName.values().stream().sorted(Comparator.comparing(LostObjects::isReplaced))
                .limit(MAX_OBJECTS)
                .toList();
    }
}
