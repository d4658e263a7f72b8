//! Errors about chosen positions and display names.

texts! {
    /// What `names`, `scale`, `positions` and `key-positions` expect.
    mod layout;
    name(name, most) = "names such as \"A B C\": a letter, then letters, digits or _, at most {most} characters (`{name}` is not one)";
    reserved(name) = "names other than keywords, node IDs and client IDs (`{name}` is one)";
    repeated(item) = "a list without duplicates (`{item}` appears twice)";
    at_most(most) = "a list of at most {most} entries";
    POSITIONS = "even, hashed, or a list such as \"A: 10, B: 45, C: 72\"";
    KEY_POSITIONS = "a list such as \"cart: 50, basket: 7\"";
    unknown_node(name) = "a list of nodes from n1 to n64 or from names= (`{name}` is neither)";
    NODES = "nodes=NUMBER with these positions, to say how many of the nodes are members at the start";
    JOIN_POSITION = "the position of a joining node in the setup line, such as positions=\"A: 10, B: 45, C: 72, D: 60\"";
    or_name(expected, names) = "{expected}, or one of {names}";
}

texts! {
    /// Token maps with any range of positions.
    #[doc(hidden)]
    mod token_map;
    scale(most) = "auto, a number from 2 to {most}, or a range such as -8..7";
    scale_containing(position) = "auto, or a range that contains the position {position}";
    position(found, first, last) = "whole numbers from {first} to {last} (`{found}` is not one; scale= sets the range)";
    token(number, owner) = "Token {number} of {owner}";
    tokens(numbers) = "tokens: {numbers}";
}
