import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Message;

/**
 * Parses responses with the classes that Kafka generates from its message specifications. The file "responses" in the
 * working directory has lines of "KEY VERSION HEX". For each, the file "verdicts" gets "ok" or the error.
 */
public class StrictParser {
    public static void main(String[] args) throws Exception {
        Files.write(Path.of("verdicts"), Files.readAllLines(Path.of("responses")).stream().map(StrictParser::verdict).toList());
    }

    static String verdict(String line) {
        String[] words = line.split(" ");
        try {
            var type = ApiMessageType.fromApiKey(Short.parseShort(words[0]));
            short version = Short.parseShort(words[1]);
            Message body = type.newResponse();
            if (version < body.lowestSupportedVersion() || version > body.highestSupportedVersion()) {
                return "this client lacks the version";
            }
            var input = new ByteBufferAccessor(ByteBuffer.wrap(HexFormat.of().parseHex(words[2])));
            rejectUnknownTags(new ResponseHeaderData(input, type.responseHeaderVersion(version)));
            body.read(input, version);
            rejectUnknownTags(body);
            return input.remaining() == 0 ? "ok" : input.remaining() + " trailing bytes";
        } catch (Exception e) {
            return e.toString().replace('\n', ' ');
        }
    }

    /** Throws for a tag, at any depth, that the specification has in no version. The client itself would skip it. */
    static void rejectUnknownTags(Object value) throws IllegalAccessException {
        if (value instanceof Iterable<?> items) {
            for (Object item : items) {
                rejectUnknownTags(item);
            }
        } else if (value instanceof Message message) {
            if (!message.unknownTaggedFields().isEmpty()) {
                throw new IllegalArgumentException("unknown tag in " + message.getClass().getSimpleName());
            }
            for (var field : message.getClass().getDeclaredFields()) {
                field.setAccessible(true);
                rejectUnknownTags(field.get(message));
            }
        }
    }
}
