package io.tidemark.testing.conformance;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/** A scenario that can be run. Its name is that of its class without {@code Scenarios}, a dot, and that of its method. */
record ScenarioMethod(Method method) {
    /** Finds the scenarios of this package's subpackages, ordered by name. */
    static List<ScenarioMethod> findAll() {
        return ReflectionSupport
                .streamAllClassesInPackage(ScenarioMethod.class.getPackageName(), _ -> true,
                        name -> name.endsWith("Scenarios"))
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(method -> method.isAnnotationPresent(Scenario.class))
                .map(ScenarioMethod::new)
                .sorted(Comparator.comparing(ScenarioMethod::name))
                .toList();
    }

    String name() {
        return method.getDeclaringClass().getSimpleName().replaceFirst("Scenarios$", ".") + method.getName();
    }

    Scenario annotation() {
        return method.getAnnotation(Scenario.class);
    }

    Transcript run(ScenarioClient client) {
        ReflectionSupport.invokeMethod(method, ReflectionSupport.newInstance(method.getDeclaringClass()),
                client);
        return Transcript.of(client.steps());
    }
}
