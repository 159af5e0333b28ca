package dev.agwp.server.job.artifact;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;
import static dev.agwp.server.problem.ErrorCode.NOT_FOUND;
import static dev.agwp.server.problem.ErrorCode.PAYLOAD_TOO_LARGE;
import static java.util.Objects.requireNonNullElse;

import dev.agwp.checks.run.ArtifactName;
import dev.agwp.server.api.ArtifactsApi;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.http.message.PageToken;
import dev.agwp.server.job.LostClaim;
import dev.agwp.server.job.artifact.ArtifactMapper.Dependency;
import dev.agwp.server.job.log.Attempt;
import dev.agwp.server.job.log.AttemptId;
import dev.agwp.server.job.log.LogMapper;
import dev.agwp.server.job.store.FencingToken;
import dev.agwp.server.job.store.Holder;
import dev.agwp.server.job.store.HolderCall;
import dev.agwp.server.message.AppendJobArtifactRequest;
import dev.agwp.server.message.AppendJobArtifactResponse;
import dev.agwp.server.message.Artifact;
import dev.agwp.server.message.ArtifactChunk;
import dev.agwp.server.message.DependencyArtifacts;
import dev.agwp.server.message.GetDependencyArtifactRequest;
import dev.agwp.server.message.ListDependencyArtifactsRequest;
import dev.agwp.server.message.ListJobArtifactsResponse;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Quoted;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Uploads, lists and downloads artifacts. */
public final class ArtifactResource implements ArtifactsApi {
  private static final int PAGE_SIZE = 1_000;
  private static final String OWN_LIST = "artifacts:";
  private static final String DEPENDENCY_LIST = "dependency-artifacts:";

  private final Database database;
  private final ArtifactWriter writer;
  private final UploadHasher hasher;

  public ArtifactResource(Database database, ArtifactLimits limits) {
    this.database = database;
    this.writer = new ArtifactWriter(limits);
    this.hasher = new UploadHasher(database);
  }

  @Override
  public AppendJobArtifactResponse appendJobArtifact(RequestContext context, String jobId, AppendJobArtifactRequest request) {
    ArtifactName.problem(request.getName()).ifPresent(problem -> {
      throw new ApiException(INVALID_ARGUMENT, "name " + problem + ", got " + Quoted.text(request.getName())).at("name");
    });
    byte[] data = requireNonNullElse(request.getData(), new byte[0]);
    if (data.length > ArtifactReader.MAX_CHUNK_BYTES) {
      throw new ApiException(PAYLOAD_TOO_LARGE,
          "data must be at most " + ArtifactReader.MAX_CHUNK_BYTES + " bytes, got " + data.length + "; split it").at("data");
    }
    HolderCall call = holderCall(context, jobId, request.getWorker(), request.getFencingToken());
    database.checkRoom(context.deadline());
    PrefixDigest hashed = request.getOffset() == 0 ? PrefixDigest.EMPTY : hashStored(context, call, request.getName());
    long size = database.inTurn(context.deadline(), tx -> {
      boolean held = LogMapper.of(tx).lockHeldJob(List.of(call)) != null;
      Attempt attempt = latestAttempt(tx, context.caller(), jobId);
      if (!held) {
        throw LostClaim.rejection(tx, call);
      }
      return writer.append(ArtifactMapper.of(tx), attempt, request, data, hashed);
    });
    return new AppendJobArtifactResponse().size(size);
  }

  /** Hashes nothing for a caller that does not hold the job, which the write then rejects. */
  private PrefixDigest hashStored(RequestContext context, HolderCall call, String name) {
    Optional<ArtifactRow> stored = database.read(context.deadline(), tx -> {
      Attempt attempt = latestAttempt(tx, context.caller(), call.jobId());
      return Optional.ofNullable(ArtifactMapper.of(tx).isHeld(List.of(call)) ? ArtifactMapper.of(tx).find(attempt.jobSeq(), name) : null);
    });
    return stored.filter(file -> file.digest() == null).map(file -> hasher.hashStored(context.deadline(), file)).orElse(PrefixDigest.EMPTY);
  }

  @Override
  public ListJobArtifactsResponse listJobArtifacts(RequestContext context, String jobId, @Nullable Integer pageSize, @Nullable String pageToken) {
    int maxRows = requireNonNullElse(pageSize, PAGE_SIZE);
    String afterName = pageToken == null ? "" : PageToken.readText(pageToken, OWN_LIST);
    List<ArtifactRow> files = database.read(context.deadline(),
        tx -> ArtifactMapper.of(tx).list(latestAttempt(tx, context.caller(), jobId).jobSeq(), afterName, maxRows + 1));
    return new ListJobArtifactsResponse().artifacts(messages(files, maxRows))
        .nextPageToken(files.size() > maxRows ? PageToken.of(OWN_LIST + files.get(maxRows - 1).name()) : null);
  }

  @Override
  public ArtifactChunk getJobArtifact(RequestContext context, String jobId, String name, @Nullable Long offset) {
    return database.read(context.deadline(), tx -> read(tx, context, latestAttempt(tx, context.caller(), jobId).jobSeq(), name, offset))
        .orElseThrow(() -> new ApiException(NOT_FOUND, "job " + jobId + " has no artifact " + Quoted.text(name)));
  }

  @Override
  public DependencyArtifacts listDependencyArtifacts(RequestContext context, String jobId, ListDependencyArtifactsRequest request) {
    // A job ID has no slash.
    String[] after = (request.getPageToken() == null ? "" : PageToken.readText(request.getPageToken(), DEPENDENCY_LIST)).split("/", 2);
    List<ArtifactRow> files = database.browse(context.deadline(), tx -> {
      checkHeld(tx, context, holderCall(context, jobId, request.getWorker(), request.getFencingToken()));
      List<ArtifactRow> found = new ArrayList<>();
      for (Dependency dependency : ArtifactMapper.of(tx).passedDependencies(jobId, after[0], Integer.MAX_VALUE)) {
        String afterName = dependency.jobId().equals(after[0]) ? after[after.length - 1] : "";
        found.addAll(ArtifactMapper.of(tx).list(dependency.jobSeq(), afterName, PAGE_SIZE + 1 - found.size()));
        if (found.size() > PAGE_SIZE) {
          break;
        }
      }
      return found;
    });
    DependencyArtifacts page = new DependencyArtifacts().artifacts(messages(files, PAGE_SIZE));
    if (files.size() > PAGE_SIZE) {
      ArtifactRow last = files.get(PAGE_SIZE - 1);
      page.nextPageToken(PageToken.of(DEPENDENCY_LIST + last.jobId() + "/" + last.name()));
    }
    return page;
  }

  @Override
  public ArtifactChunk getDependencyArtifact(RequestContext context, String jobId, GetDependencyArtifactRequest request) {
    String dependencyId = request.getDependencyId();
    Optional<ArtifactChunk> chunk = database.read(context.deadline(), tx -> {
      checkHeld(tx, context, holderCall(context, jobId, request.getWorker(), request.getFencingToken()));
      return ArtifactMapper.of(tx).passedDependencies(jobId, dependencyId, 1).stream().filter(each -> each.jobId().equals(dependencyId)).findAny()
          .flatMap(dependency -> read(tx, context, dependency.jobSeq(), request.getName(), request.getOffset()));
    });
    // The SDKs would report not_found as a lost claim.
    return chunk.orElseThrow(() -> new ApiException(INVALID_ARGUMENT,
        "job " + jobId + " has no passed dependency " + dependencyId + " with the artifact " + Quoted.text(request.getName())));
  }

  private static Optional<ArtifactChunk> read(Transaction tx, RequestContext context, long jobSeq, String name, @Nullable Long offset) {
    ArtifactRow file = ArtifactName.problem(name).isPresent() ? null : ArtifactMapper.of(tx).find(jobSeq, name);
    if (file == null || file.digest() == null) {
      return Optional.empty();
    }
    long from = requireNonNullElse(offset, 0L);
    long maxBytes = context.memory().reservePage(Math.min(file.size() - from, ArtifactReader.MAX_CHUNK_BYTES));
    return ArtifactReader.read(ArtifactMapper.of(tx), file, from, maxBytes);
  }

  private static List<Artifact> messages(List<ArtifactRow> files, int maxRows) {
    return files.stream().limit(maxRows).map(ArtifactRow::toMessage).toList();
  }

  private static HolderCall holderCall(RequestContext context, String jobId, String worker, long fencingToken) {
    Caller caller = context.caller();
    return new HolderCall(jobId, Holder.of(caller, worker), FencingToken.of(fencingToken, true), caller.requestId(), context.memory());
  }

  private static void checkHeld(Transaction tx, RequestContext context, HolderCall call) {
    latestAttempt(tx, context.caller(), call.jobId());
    if (!ArtifactMapper.of(tx).isHeld(List.of(call))) {
      throw LostClaim.rejection(tx, call);
    }
  }

  private static Attempt latestAttempt(Transaction tx, Caller caller, String jobId) {
    return Attempt.find(tx, caller, new AttemptId(jobId, null));
  }
}
