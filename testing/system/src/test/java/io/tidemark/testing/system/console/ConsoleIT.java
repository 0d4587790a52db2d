package io.tidemark.testing.system.console;

import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestClassOrder;

/** Uses the console of three nodes in a browser. All cases share them; those that kill nodes are ordered last. */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class ConsoleIT {
    @Nested
    class OfTopics extends TopicPageCases {}

    @Nested
    class OfRecords extends RecordPageCases {}

    @Nested
    class OfSearches extends SearchPageCases {}

    @Nested
    class OfReading extends ReadingPageCases {}

    @Nested
    class OfBackups extends BackupPageCases {}

    @Nested
    class OfClients extends ClientPageCases {}

    @Nested
    class OfSchedules extends SchedulePageCases {}

    @Nested
    class OfGroups extends GroupPageCases {}

    @Nested
    class OfHiddenState extends HiddenStateCases {}

    @Nested
    class OfAllRoutes extends EveryRouteCases {}

    @Nested
    class OfOperations extends OperationPageCases {}

    @Nested
    class OfAccess extends AccessPageCases {}

    @Nested
    class OfAudit extends AuditPageCases {}

    @Nested
    @Order(Integer.MAX_VALUE)
    class OfCluster extends ClusterPageCases {}
}
