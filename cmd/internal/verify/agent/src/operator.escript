#!/usr/bin/env escript
%%! -sname operator -hidden +S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none
%% The part of RabbitMQ's operator that AMQP cannot do. It makes the calls of rabbitmqctl, from one long-lived hidden node.
-mode(compile).

main(_) ->
    {_, #{<<"hosts">> := Hosts}} = read(),
    Nodes = [node_of(Host) || Host <- string:split(Hosts, ",", all)],
    spawn_link(fun() -> watch(Nodes) end),
    serve(Nodes).

read() ->
    [<<"@", Verb/binary>>, Query] = string:split(list_to_binary(string:trim(io:get_line(""))), " "),
    {Verb, maps:from_list(uri_string:dissect_query(Query))}.

emit(Verb, Pairs) -> io:format("@~s ~s~n", [Verb, uri_string:compose_query(Pairs)]).

node_of(Host) -> binary_to_atom(<<"rabbit@", Host/binary>>).

hosts_of(Nodes) -> iolist_to_binary(lists:join(",", [string:prefix(atom_to_list(Node), "rabbit@") || Node <- Nodes])).

serve(Nodes) ->
    {Verb, #{<<"call">> := Call, <<"node">> := Host} = Args} = read(),
    spawn(fun() ->
        case catch operate(Verb, node_of(Host), Args#{nodes => Nodes}) of
            ok -> emit(answer, [{"call", Call}]);
            Error -> emit(answer, [{"call", Call}, {"error", lists:flatten(io_lib:format("~0p", [Error]))}])
        end
    end),
    serve(Nodes).

operate(<<"await-cluster">>, Node, #{nodes := Nodes}) ->
    erpc:call(Node, rabbit_nodes, await_running_count, [length(Nodes), 60000]);
operate(<<"set-policy">>, Node, #{<<"name">> := Name, <<"pattern">> := Pattern, <<"json">> := Definition, <<"call">> := Call}) ->
    %% As in the simulation, a later policy has the higher priority.
    erpc:call(Node, rabbit_policy, parse_set, [<<"/">>, Name, Pattern, Definition, Call, <<"queues">>, <<"mqsim">>]);
operate(<<"clear-policy">>, Node, #{<<"name">> := Name}) ->
    erpc:call(Node, rabbit_policy, delete, [<<"/">>, Name, <<"mqsim">>]);
operate(<<"sync-queue">>, Node, #{<<"partition">> := Name}) ->
    erpc:call(Node, rabbit_mirror_queue_misc, sync_queue, [{resource, <<"/">>, queue, Name}]).

%% Reports the view that most nodes have: one that is cut off has an old one, or its own.
watch(Nodes) ->
    Answers = [{Node, catch view(Node)} || Node <- Nodes],
    Views = [View || {_, View} <- Answers, is_list(View)],
    {_, Common} = lists:max([{0, []} | [{length([V || V <- Views, V == View]), View} || View <- Views]]),
    emit(roles, [{"lagging", hosts_of([Node || {Node, View} <- Answers, View /= Common])} | Common]),
    timer:sleep(500),
    watch(Nodes).

view(Node) ->
    Call = fun(Module, Function, Args) -> erpc:call(Node, Module, Function, Args, 1000) end,
    true = Call(rabbit, is_running, []),
    lists:sort(lists:append([roles(Call, Queue) || Queue <- Call(rabbit_amqqueue, list, [])])).

roles(Call, Queue) ->
    {resource, _, _, Name} = Call(amqqueue, get_name, [Queue]),
    {Leader, Members} =
        case Call(amqqueue, get_pid, [Queue]) of
            {Cluster, _} ->
                {_, Node} = Call(ra_leaderboard, lookup_leader, [Cluster]),
                {Node, lists:sort([N || {_, N} <- Call(ra_leaderboard, lookup_members, [Cluster])])};
            Pid ->
                Mirrored = Call(erlang, function_exported, [amqqueue, get_slave_pids, 1]),
                {node(Pid), [node(Mirror) || Mirrored, Mirror <- Call(amqqueue, get_slave_pids, [Queue])]}
        end,
    [{<<"primary(", Name/binary, ")">>, hosts_of([Leader])}, {<<"replica(", Name/binary, ")">>, hosts_of(Members -- [Leader])}].
