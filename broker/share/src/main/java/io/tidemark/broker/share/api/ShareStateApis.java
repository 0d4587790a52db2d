package io.tidemark.broker.share.api;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.share.state.ShareCoordinators;
import java.util.List;

/** Creates the handlers of the keys that share coordinators serve. */
public final class ShareStateApis {
    private ShareStateApis() {}

    /** Returns one handler for each key. */
    public static List<ApiHandler<?, ?>> all(ShareCoordinators coordinators) {
        return List.of(new InitializeShareGroupStateApi(coordinators),
                new ReadShareGroupStateApi(coordinators),
                new WriteShareGroupStateApi(coordinators), new DeleteShareGroupStateApi(coordinators),
                new ReadShareGroupStateSummaryApi(coordinators));
    }
}
