package io.tidemark.cli.schedules;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.schedules.ScheduleClient;
import java.util.Base64;
import picocli.CommandLine.Option;

/** How the ids of schedules are typed. */
final class IdFormatOption {
    @Option(names = "--base64", description = "Ids are in base64, as the list shows those that are not text.")
    private boolean isBase64;

    byte[] parse(String id, ScheduleClient schedules) throws CommandException {
        try {
            return isBase64 ? Base64.getDecoder().decode(id) : schedules.idOf(id);
        } catch (IllegalArgumentException e) {
            throw new CommandException("'" + id + "' is not in base64", e);
        }
    }
}
