package io.tidemark.common.admin.reconcile;

import io.tidemark.common.admin.declared.DeclaredState.Section;
import io.tidemark.common.admin.declared.SourceLine;
import java.util.List;
import java.util.Optional;

/**
 * One way in which the cluster differs from the files, and what is done about it.
 *
 * @param details such as one line for each setting
 * @param risk why it needs a confirmation
 */
public record Difference(Action action, ResourceName resource, List<String> details, Optional<Risk> risk) {
    public enum Action {
        CREATE,
        UPDATE,
        REMOVE,
        /** The files lack it, and it stays. */
        KEEP,
        /** The files declare it, and it cannot be done. */
        REFUSE
    }

    /**
     * What a difference is about.
     *
     * @param at {@link SourceLine#NONE} if no file declares it
     */
    public record ResourceName(Section section, String name, SourceLine at) {
        ResourceName(Section section, String name) {
            this(section, name, SourceLine.NONE);
        }

        public String kind() {
            return switch (section) {
                case TOPICS -> "topic";
                case USERS -> "user";
                case ACLS -> "acl";
                case QUOTAS -> "quota";
                case GROUPS -> "group";
                case SCHEMAS -> "schema";
            };
        }

        Difference to(Action action, List<String> details) {
            return new Difference(action, this, details, Optional.empty());
        }

        @Override
        public String toString() {
            return kind() + " " + name;
        }
    }

    /** What a change may do, with a text such as "deletes 3,000 records". */
    public record Risk(RiskKind kind, String text) {}

    public enum RiskKind {
        DATA,
        /** The records of a key may go to another partition than before. */
        ORDER,
        /** A resource becomes open to everybody, or a broker loses its right to serve. */
        ACCESS
    }

    Difference risking(RiskKind kind, String text) {
        return new Difference(action, resource, details, Optional.of(new Risk(kind, text)));
    }

    /** Returns the details as a sentence, after the place of the declaration. */
    public String sentence() {
        return resource.at().prefix(resource + (details.isEmpty() ? "" : ": " + String.join("; ", details)));
    }
}
