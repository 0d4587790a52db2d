package io.tidemark.common.schema.json;

import io.tidemark.common.schema.bounded.StepBudget;
import java.math.BigDecimal;
import java.math.BigInteger;

/** The keywords of numbers, computed exactly. The validating library converts some values to doubles or longs. */
final class JsonNumbers {

    private JsonNumbers() {}

    static boolean satisfies(BigDecimal value, String keyword, BigDecimal argument, StepBudget budget) {
        return switch (keyword) {
            case "minimum" -> value.compareTo(argument) >= 0;
            case "maximum" -> value.compareTo(argument) <= 0;
            case "exclusiveMinimum" -> value.compareTo(argument) > 0;
            case "exclusiveMaximum" -> value.compareTo(argument) < 0;
            case "multipleOf" -> isMultiple(value, argument, budget);
            default -> throw new IllegalArgumentException(keyword);
        };
    }

    static boolean isMultiple(BigDecimal multiple, BigDecimal factor, StepBudget budget) {
        int scale = Math.max(multiple.scale(), factor.scale());
        BigInteger dividend = multiple.setScale(scale).unscaledValue();
        BigInteger divisor = factor.setScale(scale).unscaledValue();
        budget.spend((long) dividend.bitLength() + divisor.bitLength());
        return dividend.mod(divisor).signum() == 0;
    }
}
