package io.tidemark.common.admin.health;

import io.tidemark.common.admin.text.ShellWord;
import io.tidemark.common.admin.text.Wording;
import java.util.ArrayList;
import java.util.List;

/** Derives findings about the topology and the tasks of a streams group; its members are judged as other consumers. */
public record ApplicationDiagnosis(ObservedApplication application) {
    /** The findings, the most fundamental first. */
    public static List<HealthFinding> of(ObservedApplication application) {
        ApplicationDiagnosis diagnosis = new ApplicationDiagnosis(application);
        List<HealthFinding> findings = new ArrayList<>();
        if (!application.missingSources().isEmpty())
            findings.add(diagnosis.missingSources());
        else if (application.hasMembers() && !application.missingInternal().isEmpty())
            findings.add(diagnosis.missingInternal());
        else if (application.hasMembers() && !application.isReady())
            findings.add(diagnosis.unfitTopics());
        else if (application.hasMembers() && !application.tasksWithoutMember().isEmpty())
            findings.add(diagnosis.tasksWithoutMember());
        if (!application.otherVersions().isEmpty())
            findings.add(diagnosis.otherVersions());
        return findings;
    }

    private HealthFinding finding(String code, Severity severity, String problem, String cause,
            String remedy) {
        return new HealthFinding(code, severity, new Subject(Subject.Kind.GROUP, application.groupId()), null,
                problem, cause, remedy);
    }

    private HealthFinding missingSources() {
        return finding("missingSourceTopics", Severity.OUTAGE,
                "Application " + application.groupId() + " processes nothing.",
                Wording.sentence(Wording.named("topic", application.missingSources())) + ", which it reads, "
                        + (application.missingSources().size() == 1 ? "does" : "do") + " not exist.",
                "Create them, and start the application again if it has stopped.");
    }

    private HealthFinding missingInternal() {
        return finding("missingInternalTopics", Severity.OUTAGE,
                "Application " + application.groupId() + " processes nothing.",
                "The brokers have not created its internal "
                        + Wording.named("topic", application.missingInternal()) + ".",
                "Check its log; the client needs the Create permission on the cluster or on these "
                        + "topics.");
    }

    private HealthFinding unfitTopics() {
        return finding("unfitTopics", Severity.OUTAGE,
                "Application " + application.groupId() + " processes nothing.",
                "Its topics do not have the numbers of partitions that it needs, for example since a source topic has grown.",
                "The log of its members names the topic and the number that it should have.");
    }

    private HealthFinding tasksWithoutMember() {
        PartitionNames names = PartitionNames.ofNames(application.tasksWithoutMember());
        return finding("tasksWithoutMember", Severity.DEGRADED,
                "No member of group " + application.groupId() + " has " + (names.count() == 1 ? "task " : "")
                        + names.counted("task") + ".",
                "The members that should get them wait until others have given them up, or have not sent a heartbeat since.",
                "'tidemark groups describe " + ShellWord.of(application.groupId())
                        + "' lists the tasks to come; look at the logs of the members that have had them.");
    }

    private HealthFinding otherVersions() {
        PartitionNames names = PartitionNames.ofNames(application.otherVersions());
        return finding("topologiesDiffer", Severity.DEGRADED,
                "Not all members of group " + application.groupId()
                        + " run the same version of the application: " + names.list() + " differ.",
                "The group keeps its topology as long as it has members.",
                "Stop all instances, and start the same version everywhere.");
    }
}
