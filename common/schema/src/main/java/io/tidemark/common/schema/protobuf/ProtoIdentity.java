package io.tidemark.common.schema.protobuf;

import com.squareup.wire.schema.internal.parser.EnumConstantElement;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes from a normalized file the differences that the stored text keeps and other registries do not: the order of
 * enums and of all their constants, and the notation of numbers.
 */
final class ProtoIdentity {
    private static final Pattern TOKEN = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|[\\w.+-]++");
    private static final Pattern DECIMAL = Pattern
            .compile("-?(?:\\d++\\.?\\d*+|\\.\\d++)(?:[eE][+-]?\\d{1,3})?");
    private static final Pattern HEXADECIMAL = Pattern.compile("(-?)0[xX](\\p{XDigit}++)");

    private ProtoIdentity() {}

    static String of(ProtoFileElement file) {
        String text = ProtoPrinter.print(new ProtoFileElement(file.getLocation(), file.getPackageName(),
                file.getSyntax(), file.getImports(), file.getPublicImports(), file.getWeakImports(),
                types(file.getTypes()), file.getServices(), file.getExtendDeclarations(), file.getOptions()));
        return TOKEN.matcher(text).replaceAll(token -> Matcher.quoteReplacement(shortest(token)));
    }

    private static List<TypeElement> types(List<TypeElement> types) {
        return Stream
                .concat(SyntaxTrees.only(MessageElement.class, types).stream().map(ProtoIdentity::message),
                        SyntaxTrees.only(EnumElement.class, types).stream()
                                .sorted(Comparator.comparing(EnumElement::getName))
                                .map(ProtoIdentity::enumeration))
                .toList();
    }

    private static TypeElement message(MessageElement type) {
        return new MessageElement(type.getLocation(), type.getName(), "", types(type.getNestedTypes()),
                type.getOptions(), type.getReserveds(), type.getFields(), type.getOneOfs(),
                type.getExtensions(),
                type.getGroups(), type.getExtendDeclarations());
    }

    private static TypeElement enumeration(EnumElement type) {
        List<EnumConstantElement> constants = type.getConstants().stream()
                .sorted(Comparator.comparingInt(EnumConstantElement::getTag)
                        .thenComparing(EnumConstantElement::getName))
                .toList();
        return new EnumElement(type.getLocation(), type.getName(), "", type.getOptions(), constants,
                type.getReserveds());
    }

    /** Returns a number in its shortest notation, and any other token unchanged. */
    private static String shortest(MatchResult token) {
        Matcher hex = HEXADECIMAL.matcher(token.group());
        if (hex.matches())
            return new BigDecimal(new BigInteger(hex.group(1) + hex.group(2), 16)).stripTrailingZeros()
                    .toString();
        return DECIMAL.matcher(token.group()).matches()
                ? new BigDecimal(token.group()).stripTrailingZeros().toString()
                : token.group();
    }
}
