package io.tidemark.cli;

import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Replaces a hidden option, which users know from a similar tool, by the argument of this command that means the same.
 * The option's description is that argument, with {@code VALUE} for the option's value: {@code --max=VALUE} for another
 * name of {@code --max}, {@code VALUE} for a positional parameter, or nothing for an option that changes nothing.
 */
public final class Synonym implements IParameterPreprocessor {
    /** The description of an option whose value is a positional parameter. */
    public static final String PARAMETER = "VALUE";

    @Override
    @SuppressWarnings("JdkObsolete") // Picocli's signature.
    public boolean preprocess(Stack<String> arguments, CommandSpec command, ArgSpec option,
            Map<String, Object> info) {
        boolean hasValue = ((OptionSpec) option).arity().min() > 0;
        String value = hasValue ? arguments.pop() : "";
        // Picocli takes the rest of an argument such as -eJ from the top of the stack, and an empty one as its end.
        boolean isInGroup = "".equals(info.get("separator"));
        String rest = isInGroup && !hasValue ? arguments.pop() : "";
        String argument = String.join("", option.description()).replace("VALUE", value);
        if (!argument.isEmpty())
            arguments.push(argument);
        if (isInGroup)
            arguments.push(rest);
        return true;
    }
}
