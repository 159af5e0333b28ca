package dev.agwp.compat.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.compat.Between;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.testing.Thorough;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Behaviours of a model, to be played on a server: after each step it has answered, and shows, what the model says. */
public record Behaviours(List<List<Step>> all, OnServer.Beginning beginning) {
  /**
   * Each up to its last step at which something happens that did not in one before; with {@link Thorough} all of them.
   *
   * @param situation what matters of a step beside its call and its answer, given the one before and itself
   */
  public Behaviours withNews(BiFunction<Step, Step, Object> situation) {
    if (Thorough.ASKED) {
      return this;
    }
    Set<List<Object>> seen = new HashSet<>();
    List<List<Step>> news = new ArrayList<>();
    for (List<Step> behaviour : all) {
      int last = 0;
      for (int i = 1; i < behaviour.size(); i++) {
        Step step = behaviour.get(i);
        if (seen.add(List.of(step.call(), step.answer(), situation.apply(behaviour.get(i - 1), step)))) {
          last = i;
        }
      }
      if (last > 0) {
        news.add(behaviour.subList(0, last + 1));
      }
    }
    return new Behaviours(news, beginning);
  }

  /** Each up to its first step of a kind, and without that. */
  Behaviours until(Predicate<Step> first) {
    return new Behaviours(all.stream().map(steps -> steps.stream().takeWhile(first.negate()).toList()).toList(), beginning);
  }

  /** Each call with each answer that it gets, as {@code renew -> applied}. */
  public List<String> outcomes() {
    return all.stream().flatMap(steps -> steps.stream().skip(1)).map(step -> step.call() + " -> " + step.answer()).distinct().toList();
  }

  /** On a server of its own, with the empty database at this JDBC URL. */
  public void play(String url) throws SQLException {
    try (HostedServer server = HostedServer.start(url)) {
      play(server.uri(), url);
    }
  }

  /** On a server that is never told this field of a request. */
  void playWithout(String field, String url) throws SQLException {
    Between.Change without = (said, body) -> Between.withoutField(field, body);
    try (HostedServer server = HostedServer.start(url); Between between = new Between(server.uri(), without)) {
      play(between.uri(), url);
    }
  }

  private void play(URI server, String url) throws SQLException {
    try (AgwpClient client = AgwpClient.builder(server).build(); Connection database = DriverManager.getConnection(url)) {
      for (List<Step> behaviour : all) {
        OnServer played = beginning.of(client, database, behaviour.get(0));
        for (int i = 1; i < behaviour.size(); i++) {
          Step step = behaviour.get(i);
          String steps = "step " + i + " of " + behaviour.subList(0, i + 1);
          assertThat(played.take(step)).as(steps).isEqualTo(step.answer());
          played.isAsAfter(step, steps);
        }
      }
    }
  }
}
