%% Watches the nodes of RabbitMQ, the leader first, from a hidden node. It runs as a script, and loads itself into them as a module.
%%! -sname meter -hidden +S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none
-module(meter).
-export([main/1, counts/0, profile/1]).

main(Hosts) ->
    Nodes = [list_to_atom("rabbit@" ++ Host) || Host <- Hosts],
    ok = erpc:call(hd(Nodes), rabbit_nodes, await_running_count, [length(Nodes), 60000]),
    {ok, meter, Code} = compile:file(escript:script_name(), [binary]),
    [{module, meter} = erpc:call(Node, code, load_binary, [meter, "meter.erl", Code]) || Node <- Nodes],
    serve(Nodes).

serve(Nodes) ->
    ["@" ++ Verb | Query] = string:lexemes(string:trim(io:get_line("")), " "),
    Answer = execute(Verb, maps:from_list(uri_string:dissect_query(lists:append(Query))), Nodes),
    io:format("@answer ~s~n", [uri_string:compose_query([{Key, integer_to_list(Value)} || {Key, Value} <- Answer])]),
    serve(Nodes).

execute("count", _, [Leader | _]) ->
    erpc:call(Leader, meter, counts, []);
execute("prepare", _, [Leader | _]) ->
    %% Version 4 refuses this policy, and has no mirrored queues.
    _ = erpc:call(Leader, rabbit_policy, parse_set, [<<"/">>, <<"all">>, <<"^mirrored">>, <<"{\"ha-mode\":\"all\"}">>, <<"0">>, <<"queues">>, <<"meter">>]),
    [];
execute("profile", #{"millis" := Millis}, [Leader, Follower | _]) ->
    [{ok, First}, {ok, Second}] = erpc:multicall([Leader, Follower], meter, profile, [list_to_integer(Millis)]),
    [{"leader." ++ Name, Time} || {Name, Time} <- First] ++ [{"follower." ++ Name, Time} || {Name, Time} <- Second].

%% Frames are the packets that this node has sent to the other nodes of the cluster.
counts() ->
    Sent = [Count || {Node, Port} <- erlang:system_info(dist_ctrl), lists:member(Node, nodes()), {ok, [{_, Count}]} <- [inet:getstat(Port, [send_cnt])]],
    [{"frames", lists:sum(Sent)}, {"nanos", erlang:system_time(nanosecond)}].

%% Returns the microseconds of CPU time per second that the processes of each module run for.
profile(Millis) ->
    process_flag(message_queue_data, off_heap),
    process_flag(priority, high),
    Flags = [running, timestamp, cpu_timestamp],
    Began = erlang:monotonic_time(microsecond),
    erlang:trace(all, true, Flags),
    timer:sleep(Millis),
    erlang:trace(all, false, Flags),
    Took = erlang:monotonic_time(microsecond) - Began,
    Add = fun(Who, Time, Sums) -> maps:update_with(name(Who), fun(Sum) -> Sum + Time end, Time, Sums) end,
    [{Name, Time * 1000000 div Took} || {Name, Time} <- maps:to_list(maps:fold(Add, #{}, slices(#{}, #{})))].

slices(Running, Times) ->
    receive
        {trace_ts, Who, in, _, At} ->
            slices(Running#{Who => At}, Times);
        {trace_ts, Who, out, _, At} ->
            Time = timer:now_diff(At, maps:get(Who, Running, At)),
            slices(maps:remove(Who, Running), Times#{Who => maps:get(Who, Times, 0) + Time})
    after 0 -> Times
    end.

name(Port) when is_port(Port) -> "port";
name(Pid) -> atom_to_list(element(1, proc_lib:translate_initial_call(Pid))).
