package dev.holdfast.gateway;

import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.messaging.GatewayTopics;
import dev.holdfast.messaging.security.Program;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the topics of the programs, and answers each request. The programs take turns, so that none holds up another. */
final class RequestReader implements GatewayService.Session {
    private static final Logger LOG = LoggerFactory.getLogger(RequestReader.class);
    private static final Duration POLL = Duration.ofSeconds(1);

    /** Each answer is a transaction, and a flood of requests must leave the disks to the heartbeats. */
    private static final Duration BETWEEN_REQUESTS = Duration.ofMillis(100);

    /** Of a request that gets no answer although the log works. */
    private static final int MOST_TRIES = 3;

    private final GatewaySettings settings;
    private final Map<String, Program> programs;
    private final TransactionalClients clients;
    private final FeedEvents events;
    private final AnswerMemory memory = new AnswerMemory();

    /** What was read and is not answered yet. A topic is paused while it has any, so this stays small. */
    private final Map<String, Deque<RequestRecord>> waiting = new TreeMap<>();

    private Secrets secrets = Secrets.NONE;

    RequestReader(GatewaySettings settings) throws ExecutionException, InterruptedException {
        this.settings = settings;
        this.programs = settings.programs().get();
        this.events = new FeedEvents(settings.cluster().name());
        List<NewTopic> topics = new ArrayList<>(List.of(GatewayTopics.answers()));
        programs.keySet().forEach(name -> topics.add(GatewayTopics.requests(name)));
        TransactionalClients.createMissing(settings.clients(), topics);
        this.clients = new TransactionalClients(settings.clients(), "holdfast-gateway-requests");
    }

    @Override
    public boolean step() throws InterruptedException {
        if (programs.isEmpty()) {
            return false;
        }
        if (waiting.isEmpty()) {
            resume();
        }
        read();
        for (Deque<RequestRecord> queue : waiting.values()) {
            if (queue.isEmpty()) {
                continue;
            }
            Optional<ClusterState> state = settings.state().get();
            // Before each request: a right that was taken away must not serve those that wait.
            if (state.isEmpty() || areAccountsChanged()) {
                return false;
            }
            answer(queue.remove(), state.get());
            Thread.sleep(BETWEEN_REQUESTS);
        }
        return !areAccountsChanged();
    }

    private boolean areAccountsChanged() {
        return !settings.programs().get().equals(programs);
    }

    private void resume() {
        Set<TopicPartition> partitions =
                programs.keySet().stream().map(RequestReader::partitionOf).collect(Collectors.toSet());
        Map<TopicPartition, OffsetAndMetadata> committed = clients.takeOver(partitions);
        memory.load(clients.consumer());
        clients.consumer().assign(partitions);
        programs.forEach((name, program) -> {
            OffsetAndMetadata position = committed.get(partitionOf(name));
            // A position of an earlier account of that name is of a topic that was deleted.
            if (position != null && position.metadata().equals(program.id())) {
                clients.consumer().seek(partitionOf(name), position.offset());
            } else {
                clients.consumer().seekToBeginning(List.of(partitionOf(name)));
            }
            waiting.put(name, new ArrayDeque<>());
        });
    }

    private void read() {
        List<TopicPartition> busy = waiting.entrySet().stream()
                .filter(each -> !each.getValue().isEmpty())
                .map(each -> partitionOf(each.getKey()))
                .toList();
        clients.consumer().resume(clients.consumer().paused());
        clients.consumer().pause(busy);
        ConsumerRecords<byte[], byte[]> records = clients.consumer().poll(busy.isEmpty() ? POLL : Duration.ZERO);
        programs.forEach((name, program) -> records.records(partitionOf(name))
                .forEach(record -> Objects.requireNonNull(waiting.get(name))
                        .add(new RequestRecord(name, program, record.offset(), record.value()))));
    }

    private void answer(RequestRecord received, ClusterState state) throws InterruptedException {
        List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
        secrets = secrets.with(List.of(), state);
        Secrets masks = secrets;
        RequestAnswer answer;
        try {
            ProgramRequest request = RequestParser.parse(received.value());
            answer = memory.recall(received, request).orElse(null);
            if (answer == null) {
                ProgramRights.check(
                        received, request, state.guests().get(request.request().target()), Instant.now());
                answer = run(received, request);
                memory.remember(received, request, answer).ifPresent(records::add);
            }
        } catch (InvalidRequest invalid) {
            // It quotes only the request, and a mask would tell the program that it has guessed a password.
            masks = Secrets.NONE;
            answer = invalid.answer();
        } catch (KafkaException logAway) {
            throw logAway;
        } catch (RuntimeException unexpected) {
            // It would fail again at each try, and no later request of this program would be read.
            LOG.error("The request {} failed", received.place(), unexpected);
            answer = new RequestAnswer(
                    null,
                    RequestAnswer.Result.UNKNOWN,
                    "the request failed with " + unexpected.getClass().getSimpleName()
                            + ". The log of the deciding node has the details",
                    null,
                    List.of(),
                    null,
                    false);
        }
        if (Thread.interrupted()) {
            // The use case has given up because this node stops. The next gateway gives the real answer.
            throw new InterruptedException();
        }
        records.add(events.of(received, answer, masks, Instant.now()));
        clients.commit(records, position(received, received.offset() + 1));
    }

    /** While the log is away, a request waits: the commit fails, and the next session reads the request again. */
    private RequestAnswer run(RequestRecord received, ProgramRequest request) throws InvalidRequest {
        RequestRunner runner = new RequestRunner(settings);
        RequestAnswer answer = runner.run(received, request);
        for (int tried = 1; tried < MOST_TRIES && answer.result() == RequestAnswer.Result.UNKNOWN; tried++) {
            clients.commit(List.of(), position(received, received.offset()));
            answer = runner.run(received, request);
        }
        return answer;
    }

    private static Map<TopicPartition, OffsetAndMetadata> position(RequestRecord received, long offset) {
        return Map.of(
                partitionOf(received.account()),
                new OffsetAndMetadata(offset, received.program().id()));
    }

    private static TopicPartition partitionOf(String program) {
        return new TopicPartition(GatewayTopics.requestsOf(program), 0);
    }

    @Override
    public void close() {
        clients.close();
    }
}
