package io.tidemark.cli.reassign;

import io.tidemark.common.admin.text.JsonLines;
import java.io.PrintWriter;

/** Shows a plan before it is carried out. */
public interface PlanView {
    void print(PrintWriter out);

    void printJson(JsonLines lines);

    /** What the plan changes, in a few words. */
    String summary();
}
