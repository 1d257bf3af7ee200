package dev.holdfast.gateway;

import dev.holdfast.cluster.wire.Inquiry;
import dev.holdfast.lab.fuzz.FuzzTarget;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The requests of programs in JSON, and those of people on port 19091. */
@NullMarked
public final class RequestTarget implements FuzzTarget {
    private static final String SPEC = """
            {"name": "db", "command": ["run"], "port": 80, "probe": {"kind": "http", "path": "/"}, "replication": {"interval": "10s"}}""";

    @Override
    public List<byte[]> seeds() throws IOException {
        List<byte[]> seeds = new ArrayList<>();
        for (String type : RequestParser.types()) {
            seeds.add(("{\"id\": \"1\", \"type\": \"" + type + "\", \"guest\": \"db\", \"why\": \"test\"}")
                    .getBytes(StandardCharsets.UTF_8));
            seeds.add(("{\"type\": \"" + type + "\", \"spec\": " + SPEC + "}").getBytes(StandardCharsets.UTF_8));
        }
        ByteArrayOutputStream login = new ByteArrayOutputStream();
        new Inquiry.CodeLogin("night", "password", "123456").write(new DataOutputStream(login));
        seeds.add(login.toByteArray());
        return seeds;
    }

    @Override
    public void parse(byte[] input, Path folder) {
        try {
            RequestParser.parse(input);
        } catch (InvalidRequest _) {
            // Refused.
        }
        try {
            Inquiry.read(FuzzTarget.stream(input));
        } catch (IOException _) {
            // Refused.
        }
    }
}
